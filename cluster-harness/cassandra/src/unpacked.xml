<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>unpacked</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <!-- What Rumbench itself has is in its own lib. -->
      <includes>
        <include>org.rumbench:rumbench-cassandra</include>
        <include>org.apache.cassandra:*</include>
        <include>com.datastax.oss:*</include>
        <include>com.typesafe:config</include>
        <include>io.dropwizard.metrics:*</include>
        <include>org.reactivestreams:*</include>
        <include>com.fasterxml.jackson.core:jackson-core</include>
        <include>com.fasterxml.jackson.core:jackson-databind</include>
      </includes>
      <outputDirectory>/</outputDirectory>
      <scope>runtime</scope>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>

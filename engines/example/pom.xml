<?xml version="1.0" encoding="UTF-8"?>
<!-- An engine of your own: copy this folder. It needs Rumbench's artifacts, which `mvn install -DskipTests` in a checkout of
     Rumbench puts into your local repository. `mvn package` tests the engine; its jar goes into Rumbench's folder `plugins`. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>map-engine</artifactId>
  <version>1.0</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <rumbench.version>0.1.0</rumbench.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.rumbench</groupId>
      <artifactId>rumbench-api</artifactId>
      <version>${rumbench.version}</version>
      <!-- Rumbench has it. -->
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.rumbench</groupId>
      <artifactId>rumbench-contract</artifactId>
      <version>${rumbench.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- What the storage layer needs of the JVM. -->
          <argLine>
            --add-exports=java.base/jdk.internal.misc=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED
            --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED
            --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
          </argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.rumbench</groupId>
    <artifactId>rumbench</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rumbench-browser-tests</artifactId>
  <name>reports/browser</name>
  <description>Reports of real runs, opened in a real browser. Tests only; chromium and chromedriver have to be on the PATH.</description>
  <properties>
    <!-- Drawing the published runs takes long enough for C2 to pay. -->
    <testCompiler />
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.rumbench</groupId>
      <artifactId>rumbench-harness</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.rumbench</groupId>
      <artifactId>rumbench-result-model</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>4.53.0</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

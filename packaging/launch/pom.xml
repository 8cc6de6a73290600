<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hadron</groupId>
    <artifactId>hadron</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hadron-launch</artifactId>
  <name>Hadron launch</name>
  <description>Starts nodes as processes, for the dev cluster, demos, benchmarks and tests</description>

  <build>
    <resources>
      <resource>
        <directory>../jvm</directory>
        <targetPath>io/hadron/launch</targetPath>
        <includes>
          <include>common.args</include>
          <include>short-lived.args</include>
          <include>worker.args</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>

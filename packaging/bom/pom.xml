<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- This file has no parent, because a project that imports it would inherit the server's versions of Netty and Jackson. -->
  <groupId>io.hadron</groupId>
  <artifactId>hadron-bom</artifactId>
  <version>2.0.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Hadron BOM</name>
  <description>Gives all of Hadron's libraries in a project the same version</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.hadron</groupId>
        <artifactId>hadron-client-java</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.hadron</groupId>
        <artifactId>hadron-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.hadron</groupId>
        <artifactId>hadron-plugin-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.hadron</groupId>
        <artifactId>hadron-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>

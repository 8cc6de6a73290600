<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hadron</groupId>
    <artifactId>hadron</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hadron-plugin-kafka</artifactId>
  <name>Hadron plugin-kafka</name>
  <description>The source and the sink for Kafka</description>

  <dependencies>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-plugin-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-worker</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hadron</groupId>
    <artifactId>hadron</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>hadron-core</artifactId>
  <name>Hadron core</name>
  <description>Pure state machines; nothing on the class path but JSpecify</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>
</project>

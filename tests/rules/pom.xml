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

  <artifactId>hadron-docs</artifactId>
  <name>Hadron rules</name>
  <description>Walls, released names, and the pages that are made from the code</description>

  <properties>
    <test.forks>2</test.forks>
    <!-- ArchUnit keeps a model of all classes on the heap, and each growth of the heap costs a full collection. -->
    <test.jvm.heap>-Xms1536m -Xmx1536m -XX:+UseSerialGC</test.jvm.heap>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-simulation</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-harness</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The walls read the classes of all modules, so a parallel build must make these first. -->
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- WallsTest takes as long as all other tests together, so it starts first. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <!-- Programs that were compiled with a released client run and compile with this one. -->
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <version>1.1.0</version>
        <executions>
          <execution>
            <!-- Maven shows this name when a class, method or constant was removed or changed. -->
            <id>the-client-keeps-its-released-classes--see-docs/guide/compatibility.md</id>
            <phase>verify</phase>
            <goals>
              <goal>cmp</goal>
            </goals>
          </execution>
          <execution>
            <id>the-plugin-api-keeps-its-released-classes--see-docs/guide/compatibility.md</id>
            <phase>verify</phase>
            <goals>
              <goal>cmp</goal>
            </goals>
            <configuration>
              <oldVersion>
                <file>
                  <path>${project.basedir}/released/plugin-api.jar</path>
                </file>
              </oldVersion>
              <newVersion>
                <file>
                  <path>${project.basedir}/../../integrations/plugin-api/target/hadron-plugin-api-${project.version}.jar</path>
                </file>
              </newVersion>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <oldVersion>
            <file>
              <path>${project.basedir}/released/client.jar</path>
            </file>
          </oldVersion>
          <newVersion>
            <file>
              <path>${project.basedir}/../../client-java/target/hadron-client-java-${project.version}.jar</path>
            </file>
          </newVersion>
          <parameter>
            <includes>
              <include>io.hadron.client</include>
              <include>io.hadron.plugin</include>
              <include>io.hadron.proto.ErrorCode</include>
              <include>io.hadron.proto.FailureCause</include>
              <include>io.hadron.proto.batch.Compression</include>
              <include>io.hadron.proto.batch.RecordHeader</include>
            </includes>
            <excludes>
              <exclude>io.hadron.client.internal</exclude>
            </excludes>
            <onlyModified>true</onlyModified>
            <!-- Of types in signatures only the names count. -->
            <ignoreMissingClasses>true</ignoreMissingClasses>
            <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
            <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
            <skipHtmlReport>true</skipHtmlReport>
            <skipXmlReport>true</skipXmlReport>
          </parameter>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- A build that skips the tests does not make their fixtures. -->
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.hadron</groupId>
          <artifactId>hadron-server</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

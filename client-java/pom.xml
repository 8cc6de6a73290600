<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hadron</groupId>
    <artifactId>hadron</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>hadron-client-java</artifactId>
  <name>Hadron client-java</name>
  <description>The public Java client</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <test.argLine.java17>${test.jvm.common}</test.argLine.java17>
    <!-- Netty reports the fate of a write through its own futures and the pipeline's exception handlers. -->
    <errorprone.module>-Xep:FutureReturnValueIgnored:OFF</errorprone.module>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hadron</groupId>
      <artifactId>hadron-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only for io.hadron.client.observe. Programs that use it bring these libraries. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise the shaded jar of the last build is shaded again, and keeps its old classes of proto. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <!-- Programs have Netty and protobuf in versions of their own, so the jar brings both under other names. target/classes keeps the real ones. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>io.hadron:hadron-proto</include>
                  <include>io.netty:*</include>
                  <include>com.google.protobuf:*</include>
                </includes>
              </artifactSet>
              <!-- The codecs stay dependencies: their native libraries only know the real names. -->
              <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
              <dependencyReducedPomLocation>${project.build.directory}/dependency-reduced-pom.xml</dependencyReducedPomLocation>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.hadron.shaded.io.netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>io.hadron.shaded.com.google.protobuf</shadedPattern>
                </relocation>
                <!-- These name protobuf's classes, so they must not meet the real hadron-proto. -->
                <relocation>
                  <pattern>io.hadron.proto.frame</pattern>
                  <shadedPattern>io.hadron.shaded.proto.frame</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.hadron.proto.wire</pattern>
                  <shadedPattern>io.hadron.shaded.proto.wire</shadedPattern>
                </relocation>
                <!-- Netty looks for its native libraries under the name of its own package. On Windows they have no "lib". -->
                <relocation>
                  <pattern>META-INF/native/libnetty</pattern>
                  <shadedPattern>META-INF/native/libio_hadron_shaded_netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>META-INF/native/netty</pattern>
                  <shadedPattern>META-INF/native/io_hadron_shaded_netty</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>io.hadron:hadron-proto</artifact>
                  <excludes>
                    <!-- What nodes say to each other. -->
                    <exclude>io/hadron/proto/wire/peer/**</exclude>
                    <exclude>io/hadron/proto/wire/Crc*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/maven/io.netty/**</exclude>
                    <exclude>META-INF/maven/com.google.protobuf/**</exclude>
                    <exclude>META-INF/maven/org.jctools/**</exclude>
                    <exclude>META-INF/services/reactor.blockhound.integration.BlockHoundIntegration</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>google/protobuf/**</exclude>
                    <exclude>hadron.proto</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Each build shades the jar anew. An unchanged jar gets its old time back: a new time would recompile every
             module above this one, and make the start caches invalid. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>keep-the-time-of-an-unchanged-jar</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/previous" overwrite="true" preservelastmodified="true">
                  <fileset file="${project.build.directory}/${project.build.finalName}.jar">
                    <different targetdir="${project.build.directory}/previous" ignoreFileTimes="true"/>
                  </fileset>
                </copy>
                <copy file="${project.build.directory}/previous/${project.build.finalName}.jar"
                      todir="${project.build.directory}" overwrite="true" preservelastmodified="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Tests of the jar itself. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The tests once more on a Java 17: -Pjava17 -Djava17.home=DIRECTORY. -->
      <id>java17</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>java-17</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <jvm>${java17.home}/bin/java</jvm>
                  <argLine>${test.argLine.java17}</argLine>
                  <reportsDirectory>${project.build.directory}/surefire-reports-java17</reportsDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.catamaran</groupId>
    <artifactId>catamaran</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>testcontainers-it</artifactId>
  <description>Compatibility suites: real servers and ours, as black boxes.</description>

  <properties>
    <!-- tests of these tags take minutes each and run with the profile of that name only -->
    <it.excluded>full,figures</it.excluded>
    <!-- The suites of verify spend much of their time waiting for elections, so two run at once. -->
    <it.forks>2</it.forks>
    <!-- the fast gear never asks an image registry -->
    <catamaran.it.pull>false</catamaran.it.pull>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>compat-server</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>migration-tool</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- part of the harness: servers are waited for, never slept for -->
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>testcontainers-nacos</artifactId>
    </dependency>
    <!-- a fault that cannot be injected skips the test -->
    <dependency>
      <groupId>org.opentest4j</groupId>
      <artifactId>opentest4j</artifactId>
    </dependency>
    <!-- only so that the release archive is made before the suites run -->
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>release</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <!-- the database that the servers of a roll share -->
    <dependency>
      <groupId>org.apache.derby</groupId>
      <artifactId>derbynet</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- scripted 1.x servers -->
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>legacy-raft</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- the report hears of every test as it ends -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- the launcher's sources must not be touched; the plugin's version stands in the root -->
      <resource>
        <directory>src/main/resources</directory>
        <filtering>false</filtering>
        <excludes>
          <exclude>**/build.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>**/build.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- what needs the jars of the other modules runs after they are packed -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- else Testcontainers pulls images of its own; it reads these nowhere else -->
          <environmentVariables>
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
          <systemPropertyVariables>
            <catamaran.it.pull>${catamaran.it.pull}</catamaran.it.pull>
          </systemPropertyVariables>
          <excludedGroups>${it.excluded}</excludedGroups>
          <!-- the cores are for the servers -->
          <argLine>${test.jvm.args} -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
        </configuration>
        <executions>
          <execution>
            <id>black-box</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*IT.java</include>
              </includes>
              <excludedGroups>alone,${it.excluded}</excludedGroups>
              <forkCount>${it.forks}</forkCount>
              <!-- the longest, RollingUpgradeIT, must not begin last -->
              <runOrder>reversealphabetical</runOrder>
              <reportsDirectory>${project.build.directory}/compatibility/junit</reportsDirectory>
              <systemPropertyVariables>
                <catamaran.root>${maven.multiModuleProjectDirectory}</catamaran.root>
                <catamaran.maven>${maven.home}/bin/mvn</catamaran.maven>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <!-- Tests tagged alone need both cores, or the default ports. -->
          <execution>
            <id>black-box-alone</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/*IT.java</include>
              </includes>
              <groups>alone</groups>
              <reportsDirectory>${project.build.directory}/compatibility/junit</reportsDirectory>
              <systemPropertyVariables>
                <catamaran.root>${maven.multiModuleProjectDirectory}</catamaran.root>
                <catamaran.maven>${maven.home}/bin/mvn</catamaran.maven>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <it.excluded>figures</it.excluded>
        <it.forks>1</it.forks>
        <catamaran.it.pull>true</catamaran.it.pull>
      </properties>
    </profile>
    <!-- benchmarks: they want a quiet machine -->
    <profile>
      <id>figures</id>
      <properties>
        <it.excluded>full</it.excluded>
        <it.forks>1</it.forks>
      </properties>
    </profile>
  </profiles>
</project>

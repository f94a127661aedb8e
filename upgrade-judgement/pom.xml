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
  <artifactId>upgrade-judgement</artifactId>
  <description>What may the cluster do now, and why. Pure: java.base only.</description>

  <dependencies>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Mutation testing: does a test fail for every rule that is broken? Takes minutes, so by hand
         (docs/testing.md):
         mvn -P mutation -pl upgrade-judgement test-compile org.pitest:pitest-maven:mutationCoverage
         and with -Dmutation.classes=dev.catamaran.judgement.Dwell for one class. -->
    <profile>
      <id>mutation</id>
      <properties>
        <mutation.classes>dev.catamaran.judgement.*</mutation.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest-plugin.version}</version>
            <configuration>
              <targetClasses>
                <param>${mutation.classes}</param>
              </targetClasses>
              <targetTests>
                <param>dev.catamaran.judgement.*Test</param>
              </targetTests>
              <excludedTestClasses>
                <param>dev.catamaran.judgement.PurityTest</param>
                <!-- seconds for each mutant, and what they find the others find -->
                <param>dev.catamaran.judgement.SimulationTest</param>
                <param>dev.catamaran.judgement.ModelTest</param>
              </excludedTestClasses>
              <mutators>
                <mutator>STRONGER</mutator>
              </mutators>
              <threads>1</threads>
              <mutationThreshold>92</mutationThreshold>
              <timestampedReports>false</timestampedReports>
            </configuration>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>

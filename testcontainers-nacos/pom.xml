<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.catamaran</groupId>
    <artifactId>catamaran</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>testcontainers-nacos</artifactId>
  <description>Starts Nacos 1.3 to 3.2 in an application's tests.</description>

  <properties>
    <!-- Applications of Nacos 1.x run on Java 8, which later JDKs call obsolete. -->
    <maven.compiler.release>8</maven.compiler.release>
    <maven.compiler.testRelease>17</maven.compiler.testRelease>
    <lint.args>-Xlint:all,-processing,-serial,-classfile,-path,-options</lint.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>

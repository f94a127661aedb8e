<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.catamaran</groupId>
    <artifactId>catamaran</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>release</artifactId>
  <packaging>pom</packaging>
  <description>Packs server and tool into target/catamaran-VERSION.tar.gz of the checkout.</description>

  <dependencies>
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>compat-server</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.catamaran</groupId>
      <artifactId>migration-tool</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>pack.sh</argument>
                <argument>${project.version}</argument>
              </arguments>
              <environmentVariables>
                <JAVA_HOME>${java.home}</JAVA_HOME>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

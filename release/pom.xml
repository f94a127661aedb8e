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
  <artifactId>release</artifactId>
  <packaging>pom</packaging>
  <description>Packs server and tool into target/catamaran-VERSION.tar.gz of the checkout.</description>

  <properties>
    <!-- JDK or JRE folders, separated by commas. Each gives an archive with that Java in target/with-java. -->
    <jdks/>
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
  </dependencies>

  <build>
    <plugins>
      <!-- Lists the libraries and their licences for Libraries.java. CycloneDX's own plugin does not
           run offline, and would describe the jars of Maven Central instead of the packed ones. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>${license-plugin.version}</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <includedScopes>compile,runtime</includedScopes>
              <acceptPomPackaging>true</acceptPomPackaging>
              <force>true</force>
              <failOnMissing>true</failOnMissing>
              <fileTemplate>${project.basedir}/libraries.ftl</fileTemplate>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <thirdPartyFilename>libraries.txt</thirdPartyFilename>
              <!-- The SPDX name, then what the poms call it. A BSD or MIT library whose jar has no
                   licence file also needs its copyright line in NOTICE. -->
              <licenseMerges>
                <licenseMerge>Apache-2.0|Apache 2|Apache 2.0|Apache License 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                <licenseMerge>Apache-1.1|The Apache Software License, Version 1.1</licenseMerge>
                <licenseMerge>BSD-3-Clause|BSD|The BSD License|The (New) BSD License</licenseMerge>
                <licenseMerge>CC0-1.0|Public Domain, per Creative Commons CC0</licenseMerge>
                <licenseMerge>EPL-1.0|EPL 1.0</licenseMerge>
                <licenseMerge>EPL-2.0|EPL 2.0</licenseMerge>
                <licenseMerge>GPL-2.0-only|GNU General Public License, version 2</licenseMerge>
                <licenseMerge>GPL-2.0-only WITH Classpath-exception-2.0|GPL2 w/ CPE</licenseMerge>
                <licenseMerge>MIT|MIT license|The MIT License</licenseMerge>
                <licenseMerge>MPL-2.0|MPL 2.0</licenseMerge>
              </licenseMerges>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
                <argument>${nacos-client-2.version}</argument>
                <argument>--jdks=${jdks}</argument>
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

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>process-models</artifactId>
  <name>Chancery :: process-models</name>
  <description>The service packs that ship with Chancery. They contain no code.</description>

  <build>
    <resources>
      <resource>
        <!-- Each directory beside this file is a service pack. -->
        <directory>.</directory>
        <targetPath>org/chancery/packs</targetPath>
        <includes>
          <include>*/*.*</include>
          <include>*/scenarios/*.scenario</include>
          <include>*/demo/*</include>
        </includes>
        <excludes>
          <exclude>target/**</exclude>
        </excludes>
      </resource>
    </resources>
  </build>
</project>

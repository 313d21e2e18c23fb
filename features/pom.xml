<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>chancery</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>features</artifactId>
  <name>Chancery :: features</name>
  <description>The parent of the feature modules. See docs/tutorials/add-a-feature-module.md.</description>
  <packaging>pom</packaging>

  <properties>
    <!-- Two features are tested at a time. A small one would spend more on starting a second JVM than it saves. -->
    <test.forks>1</test.forks>
  </properties>

  <modules>
    <module>ratings</module>
    <module>alerts</module>
    <module>reports</module>
    <module>registers</module>
    <module>registers/engine</module>
    <module>accounts</module>
    <module>monitors</module>
    <module>access</module>
    <module>exchange</module>
    <module>attestations</module>
    <module>voting</module>
  </modules>

  <dependencies>
    <dependency>
      <!-- With the libraries that appear in its API: Vaadin, Spring MVC, jsoup, picocli and Jackson. -->
      <groupId>org.chancery</groupId>
      <artifactId>console-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swagger.core.v3</groupId>
      <artifactId>swagger-annotations-jakarta</artifactId>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>console-app</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Tests sign in as the demo's personas. -->
      <groupId>org.chancery</groupId>
      <artifactId>demo-office</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>rules</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>bpm-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>registers-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>console-app</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>ledger-raft</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- As in bpm-engine, @EachDatabase tests run again on PostgreSQL. -->
            <id>on-postgresql</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>${test.postgres.tags}</groups>
              <excludedGroups>h2-only</excludedGroups>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
              <reportNameSuffix>postgresql</reportNameSuffix>
              <forkedProcessExitTimeoutInSeconds>300</forkedProcessExitTimeoutInSeconds>
              <systemPropertyVariables>
                <chancery.database>postgresql</chancery.database>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

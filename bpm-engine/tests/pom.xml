<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.chancery</groupId>
    <artifactId>bpm-engine</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>engine-tests</artifactId>
  <name>Chancery :: engine-tests</name>
  <description>The engine's tests. They share one module, because every module with tests starts its own JVMs.</description>

  <dependencies>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>engine-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.chancery</groupId>
      <artifactId>ledger-raft</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Verifies the organisations' signatures independently. -->
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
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
            <!-- Repeats database-dependent tests on PostgreSQL; skipped if it is not installed (ADR 0026). -->
            <id>on-postgresql</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>${test.postgres.tags}</groups>
              <excludedGroups>h2-only</excludedGroups>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
              <reportNameSuffix>postgresql</reportNameSuffix>
              <!-- Each fork deletes its server's files on exit, which is slow on a disk. -->
              <forkedProcessExitTimeoutInSeconds>300</forkedProcessExitTimeoutInSeconds>
              <systemPropertyVariables>
                <chancery.database>postgresql</chancery.database>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Default corpus of ThirdPartyModels (Apache-2.0). Not a test dependency, because the jar also
                 contains logging configuration and service registrations. -->
            <id>third-party-models</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.camunda.bpm</groupId>
                  <artifactId>camunda-engine</artifactId>
                  <version>7.20.0</version>
                  <classifier>tests</classifier>
                  <includes>org/camunda/bpm/engine/test/bpmn/**/*.bpmn,org/camunda/bpm/engine/test/bpmn/**/*.bpmn20.xml</includes>
                  <outputDirectory>${project.build.directory}/third-party-models</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>suite</id>
      <activation>
        <property>
          <name>suite</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- These tests mostly wait for elections. The longest, StandbyIT, must start early. -->
              <forkCount>4</forkCount>
              <runOrder>reversealphabetical</runOrder>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

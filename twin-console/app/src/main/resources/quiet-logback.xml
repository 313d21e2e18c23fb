<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss} %-5level %msg%n%ex{short}</pattern></encoder>
  </appender>
  <!-- The engine logs each rejected command, which the caller reports itself. -->
  <logger name="org.operaton" level="OFF"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>

<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- Many tests provoke errors, and the engine would log a stack trace for each. -->
  <logger name="org.operaton" level="OFF"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>

<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="org.chancery" level="INFO"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <!-- As in the console: it would log a stack trace for every rejected command. -->
  <logger name="org.operaton.bpm.engine.context" level="OFF"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>

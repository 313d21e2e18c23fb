package org.chancery;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.chancery.engine.api.node.Engine;
import org.chancery.startup.StartupLink;
import org.chancery.startup.StartupNotice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** Prints a summary when the node is ready and when it stops. With structured logging, logs a line instead. */
public class StartupReporter {

    /** Marks a log-only node in the ready message. */
    public static final String LOG_ONLY = "as a log-only node";

    private static final Logger LOG = LoggerFactory.getLogger(StartupReporter.class);
    private static final String SHUTDOWN_MESSAGE = "Chancery is stopping; all acknowledged changes are saved.";

    private final Environment environment;
    private final ChanceryProperties properties;
    private final Optional<Engine> engine;
    private final PrintStream out = System.out;
    private final boolean structuredLogging;

    /** @param engine empty on a log-only node */
    public StartupReporter(Environment environment, ChanceryProperties properties, Optional<Engine> engine) {
        this.environment = environment;
        this.properties = properties;
        this.engine = engine;
        this.structuredLogging = environment.containsProperty("logging.structured.format.console");
    }

    @EventListener
    void onReady(ApplicationReadyEvent event) {
        double seconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0;
        if (engine.isEmpty()) {
            LOG.info(
                    "Chancery is ready after {} s {}: it votes, keeps the ledgers and keys in {} and runs its witness. It has"
                            + " no engine, database or console; its health is at {}actuator/health",
                    seconds,
                    LOG_ONLY,
                    properties.data(),
                    baseUrl(event.getApplicationContext()));
            return;
        }
        if (structuredLogging) {
            LOG.info("Chancery is ready after {} s at {}", seconds, baseUrl(event.getApplicationContext()));
            return;
        }
        out.printf("%nChancery is ready after %.1f s.%n%n", seconds);
        out.printf("  Console      %s%n", baseUrl(event.getApplicationContext()));
        event.getApplicationContext()
                .getBeanProvider(StartupLink.class)
                .forEach(link -> out.printf(
                        "  %-12s %s%s%n", link.title(), baseUrl(event.getApplicationContext()), link.path()));
        out.printf("  Data         %s%n", properties.data());
        if (engine.get().ledger().status().singleMachine()) {
            out.println("  Quorum       one machine: survives a crash of the process, not the loss of the disk");
        }
        event.getApplicationContext().getBeanProvider(StartupNotice.class).forEach(notice -> {
            out.println();
            notice.lines().forEach(line -> out.println("  " + line));
        });
        out.printf("%nStop with Ctrl-C. To resume, start again with the same data directory.%n");
        out.flush();
    }

    @EventListener
    void onClosed(ContextClosedEvent event) {
        if (structuredLogging) {
            LOG.info(SHUTDOWN_MESSAGE);
        } else {
            out.println(SHUTDOWN_MESSAGE);
        }
    }

    private String baseUrl(ApplicationContext context) {
        int port = context instanceof WebServerApplicationContext web && web.getWebServer() != null
                ? web.getWebServer().getPort()
                : environment.getProperty("server.port", Integer.class, 8080);
        String host = environment.getProperty("server.address", "localhost");
        return "http://" + (host.equals("127.0.0.1") ? "localhost" : host) + ":" + port + "/";
    }
}

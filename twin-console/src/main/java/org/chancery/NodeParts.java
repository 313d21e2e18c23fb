package org.chancery;

import com.vaadin.flow.component.html.H2;
import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.ShownEntries;
import org.chancery.console.shell.Texts;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineRest;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.Shards;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.NodeKey;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.processes.city.CityServices;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.evl.EvlService;
import org.chancery.rules.BadCalendarException;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.LegalClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures the node's data directory, ledger voters and engine. They are closed in reverse order. */
@Configuration(proxyBeanMethods = false)
class NodeParts {

    private static final Logger LOG = LoggerFactory.getLogger(NodeParts.class);

    private static final String ENGINE_REST = "/engine-rest/*";
    /** Number of days before the calendars end from which each start logs a warning. */
    private static final int CALENDAR_NOTICE_DAYS = 60;

    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(4);
    private static final int WITNESSES = 2;

    /** Created first, so that problems with the directory are reported before a voter starts. */
    @Bean
    static DataFolder dataFolder(ChanceryProperties properties, Environment environment) throws IOException {
        DataFolder folder = DataFolder.take(properties.data());
        try {
            Purpose.settle(folder.path(), Purpose.of(environment), new Accounts(folder.path()));
            return folder;
        } catch (RuntimeException refused) {
            folder.close();
            throw refused;
        }
    }

    @Bean
    static DiskSpace diskSpace(DataFolder folder, ChanceryProperties properties) {
        return DiskSpace.of(folder.path(), properties.diskFloor().toBytes());
    }

    /** @param readable injected only so that configuration errors are reported before a voter starts */
    @Bean
    Quorum quorum(DataFolder folder, ChanceryProperties properties, EngineConfig readable, DiskSpace disk) {
        return start(folder, properties, disk);
    }

    static Quorum start(DataFolder folder, ChanceryProperties properties, DiskSpace disk) {
        QuorumConfig config = quorumConfig(folder.path(), properties).watching(disk);
        if (disk.isLow() && !Quorum.hasBegun(config)) {
            throw new NoRoom(folder.path(), disk);
        }
        return Quorum.start(config);
    }

    /** Thrown if a new log would be created on a nearly full disk. An existing log can still be read. */
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1;

        private NoRoom(Path folder, DiskSpace disk) {
            super("The disk of " + folder + " is nearly full: " + disk.words()
                    + ". Nothing was started; free some space, choose another directory with --data, or lower the limit"
                    + " (CHANCERY_DISKFLOOR).");
        }
    }

    static Quorum start(DataFolder folder, ChanceryProperties properties) {
        return Quorum.start(quorumConfig(folder.path(), properties));
    }

    static QuorumConfig quorumConfig(Path folder, ChanceryProperties properties) {
        return new QuorumConfig(
                properties.origin(),
                folder,
                properties.voters().ports(),
                APPEND_TIMEOUT,
                WITNESSES,
                signing(properties.signatures()));
    }

    private static Signing signing(ChanceryProperties.Signatures wanted) {
        return new Signing(wanted.further(), token(wanted.token()));
    }

    private static Optional<Signing.Token> token(ChanceryProperties.Token token) {
        return token.library().toString().isEmpty()
                ? Optional.empty()
                : Optional.of(new Signing.Token(token.library(), token.slot(), token.key(), token.pinFile()));
    }

    /** Returns this node's record signing key, if signing is enabled. The key is created on first use. */
    static Optional<NodeKey> recordKey(Path folder, String node, ChanceryProperties.Signatures wanted) {
        String label = wanted.token().recordsKey();
        return switch (wanted.records()) {
            case NONE -> Optional.empty();
            case ED25519 -> Optional.of(NodeKey.inFile(folder, node, NodeKey.Algorithm.ED25519));
            case SM2 -> Optional.of(NodeKey.inFile(folder, node, NodeKey.Algorithm.SM2));
            case P256 ->
                Optional.of(token(wanted.token())
                        .filter(token -> !label.isEmpty())
                        .map(token -> NodeKey.inToken(token.labelled(label), node))
                        .orElseGet(() -> NodeKey.inFile(folder, node, NodeKey.Algorithm.P256)));
        };
    }

    @Bean
    EngineConfig engineConfig(
            ChanceryProperties properties,
            Environment environment,
            Clock clock,
            HolidayCalendar calendar,
            ObjectProvider<NoticeChannel> channels,
            DocumentRules documents) {
        boolean city = environment.getProperty("chancery.city.enabled", Boolean.class, false);
        return config(properties, city, clock, calendar)
                .taking(documents)
                .notifying(channels.orderedStream().toList());
    }

    @Bean
    ShardedEngine engine(Quorum quorum, EngineConfig config, DataFolder folder, ChanceryProperties properties) {
        EngineConfig named = config.named(nodeName(quorum.ledger()));
        EngineConfig signing = recordKey(folder.path(), named.nodeId(), properties.signatures())
                .map(named::signingRecordsWith)
                .orElse(named);
        ShardedEngine engine = ShardedEngine.start(signing, quorum.ledger(), quorum.personKeys());
        quorum.ledger().witnesses().judge(engine::judge);
        return engine;
    }

    /** The engine closes the shards. */
    @Bean(destroyMethod = "")
    Shards shards(ShardedEngine engine) {
        return engine.shards();
    }

    /** Returns the name that identifies this node in records. */
    static String nodeName(Ledger ledger) {
        return ledger.members()
                .map(members -> members.self().replace("voter", "engine"))
                .orElse("engine-1");
    }

    /** @param city whether the twin is enabled; city cases have no workers without it */
    static EngineConfig config(ChanceryProperties properties, boolean city, Clock clock, HolidayCalendar calendar) {
        LegalClock legal = new LegalClock(calendar, properties.zone(), LegalClock.CLOSING);
        if (legal.day(clock.instant()).plusDays(CALENDAR_NOTICE_DAYS).isAfter(calendar.last())) {
            LOG.warn(
                    "The calendars end on {}. Commands that need a later deadline, including new applications, are rejected:"
                            + " add the next year's file (OPERATING, deadlines) and restart",
                    calendar.last());
        }
        List<ServiceBundle> services = new ArrayList<>(List.of(EvlService.bundle(legal), EstService.bundle(legal)));
        if (city) {
            services.addAll(CityServices.bundles(legal));
        }
        return new EngineConfig("engine-1", database(properties), clock, services, EstChecks.all(clock, legal), true)
                .keepingIn(properties.data().resolve("engine"))
                .deployingDirectly(properties.directDeployment());
    }

    /** @throws BadCalendar if the custom calendars are unusable; there is no fallback */
    @Bean
    static HolidayCalendar calendar(ChanceryProperties properties) {
        boolean named = !properties.calendars().toString().isEmpty();
        Path folder = named ? properties.calendars() : properties.data().resolve("calendars");
        if (!named && !Files.isDirectory(folder)) {
            return HolidayCalendar.china();
        }
        try {
            return HolidayCalendar.china().with(folder, new SignedCalendars(properties.data())::holds);
        } catch (BadCalendarException | UncheckedIOException e) {
            throw new BadCalendar(e);
        }
    }

    /** Thrown if the custom holiday calendars cannot be read. */
    static final class BadCalendar extends RuntimeException {
        private static final long serialVersionUID = 1;

        private BadCalendar(RuntimeException cause) {
            super(
                    "The office's holidays cannot be used: " + cause.getMessage()
                            + ". Nothing was started and no deadline was changed; correct the file and start again.",
                    cause);
        }
    }

    @Bean
    EngineRest engineRest(Engine engine) {
        return EngineRest.of(engine);
    }

    @Bean
    ServletRegistrationBean<Servlet> engineRestServlet(EngineRest rest) {
        ServletRegistrationBean<Servlet> servlet = new ServletRegistrationBean<>(rest.servlet(), ENGINE_REST);
        servlet.setAsyncSupported(true);
        servlet.setLoadOnStartup(-1); // initialise on first request, so that the console starts faster
        return servlet;
    }

    /** Runs first, so that the log output of all other filters includes the trace id. */
    @Bean
    FilterRegistrationBean<Filter> traceFilter(Shards shards) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new TraceFilter(shards));
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    /** Runs after the security filters, which identify the caller. */
    @Bean
    FilterRegistrationBean<Filter> engineRestFilter(EngineRest rest) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new ActingCaller(rest.filter()));
        filter.addUrlPatterns(ENGINE_REST);
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE);
        return filter;
    }

    /** Runs after the security filters and before any read or forwarding. */
    @Bean
    FilterRegistrationBean<Filter> shownEntries(Shards shards, Texts texts) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new ShownEntries(shards, texts));
        filter.addUrlPatterns(ENGINE_REST, "/api/cases/*");
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE - 2);
        return filter;
    }

    /** Runs between the security filters and the engine's filter. */
    @Bean
    @Conditional(OfCluster.class)
    FilterRegistrationBean<Filter> engineRestRelay(
            Engine engine, Shards shards, Environment environment, ServerProperties server, SslBundles certificates) {
        OwnConsole own = OwnConsole.of(
                server.getSsl(),
                certificates,
                () -> environment.getProperty("server.address", "127.0.0.1") + ":"
                        + environment.getRequiredProperty("local.server.port"));
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(
                new RestRelay(shards, engine.ledger().members().orElseThrow(), own));
        filter.addUrlPatterns(ENGINE_REST);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
        return filter;
    }

    /** Matches if the data directory belongs to a cluster node. */
    static final class OfCluster implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Cluster.isNode(Path.of(context.getEnvironment().getProperty("chancery.data", "data")));
        }
    }

    @Bean
    ServletListenerRegistrationBean<ServletContextListener> engineRestListener(EngineRest rest) {
        return new ServletListenerRegistrationBean<>(rest.listener());
    }

    static EngineConfig.Database database(ChanceryProperties properties) {
        ChanceryProperties.Database wanted = properties.database();
        return switch (wanted.kind()) {
            case H2 ->
                new EngineConfig.Database.H2(properties.data().resolve("engine").resolve("h2"));
            case POSTGRES -> new EngineConfig.Database.Postgres(wanted.url(), wanted.user(), password(wanted));
        };
    }

    /** @throws BadPasswordFile if the password file cannot be read */
    private static String password(ChanceryProperties.Database wanted) {
        Path file = wanted.passwordFile();
        if (file.toString().isEmpty() && !wanted.password().isEmpty()) {
            return wanted.password();
        }
        try (var lines = Files.lines(file)) {
            return lines.findFirst().orElse("");
        } catch (IOException | UncheckedIOException e) {
            throw new BadPasswordFile(file, e);
        }
    }

    /** Thrown if the database password cannot be read. */
    static final class BadPasswordFile extends RuntimeException {
        private static final long serialVersionUID = 1;

        private BadPasswordFile(Path file, Exception cause) {
            super(
                    (file.toString().isEmpty()
                                    ? "No database password file is configured"
                                    : "The database password cannot be read from " + file.toAbsolutePath() + " ("
                                            + reason(cause) + ")")
                            + ". No database was opened; set CHANCERY_DATABASE_PASSWORDFILE to a readable file, or set"
                            + " CHANCERY_DATABASE_PASSWORD, and start again.",
                    cause);
        }

        private static String reason(Exception cause) {
            return switch (cause) {
                case NoSuchFileException none -> "there is no such file";
                case AccessDeniedException denied -> "this user may not read it";
                default -> "it is not a text file in UTF-8";
            };
        }
    }
}

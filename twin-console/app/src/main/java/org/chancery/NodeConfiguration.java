package org.chancery;

import com.vaadin.flow.component.html.H2;
import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.console.security.ReadConsistencyFilter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.RetentionSettings;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.node.EngineRestEndpoint;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.http.ForwardedActorFilter;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.proof.NodeSigningKey;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.InvalidCalendarException;
import org.chancery.rules.LegalClock;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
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
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;

/** Configures the node's data directory, ledger voters and engine. They are closed in reverse order. */
@Configuration(proxyBeanMethods = false)
class NodeConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

    private static final String ENGINE_REST = "/engine-rest/*";
    /** Number of days before the calendars end from which each start logs a warning. */
    private static final int CALENDAR_WARNING_DAYS = 60;

    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(4);
    private static final int WITNESSES = 2;

    /** Created first, so that problems with the directory are reported before a voter starts. */
    @Bean
    static DataDirectory dataDirectory(ChanceryProperties properties, Environment environment) throws IOException {
        DataDirectory directory = DataDirectory.acquire(properties.data());
        try {
            DataDirectoryMode.checkOrInitialize(directory.path(), DataDirectoryMode.of(environment));
            FeatureSelector.save(directory.path(), properties.features()); // before any record enables them
            return directory;
        } catch (RuntimeException rejected) {
            directory.close();
            throw rejected;
        }
    }

    @Bean
    static DiskSpace diskSpace(DataDirectory dataDirectory, ChanceryProperties properties) {
        return DiskSpace.of(dataDirectory.path(), properties.minFreeDisk().toBytes());
    }

    /** @param validatedConfig injected only so that configuration errors are reported before a voter starts */
    @Bean
    LedgerNode ledgerNode(
            DataDirectory dataDirectory, ChanceryProperties properties, EngineConfig validatedConfig, DiskSpace disk) {
        return start(dataDirectory, properties, disk);
    }

    static LedgerNode start(DataDirectory directory, ChanceryProperties properties, DiskSpace disk) {
        LedgerNodeConfig config = ledgerNodeConfig(directory.path(), properties).withDiskSpace(disk);
        if (disk.isLow() && !LedgerNode.isInitialized(config)) {
            throw new DiskFullException(directory.path(), disk);
        }
        return LedgerNode.start(config);
    }

    /** Thrown if a new log would be created on a nearly full disk. An existing log can still be read. */
    static final class DiskFullException extends StartupException {

        private DiskFullException(Path directory, DiskSpace disk) {
            super("The disk of " + directory + " is nearly full: " + disk.describe()
                    + ". Nothing was started; free some space, choose another directory with --data, or lower the limit"
                    + " (CHANCERY_MINFREEDISK).");
        }
    }

    static LedgerNode start(DataDirectory directory, ChanceryProperties properties) {
        return LedgerNode.start(ledgerNodeConfig(directory.path(), properties));
    }

    /** Also unlocks the directory's keystores, which every user of the result needs. */
    static LedgerNodeConfig ledgerNodeConfig(Path directory, ChanceryProperties properties) {
        properties.keystore().unlock(directory, DataDirectoryMode.isProduction(directory));
        return new LedgerNodeConfig(
                properties.origin(),
                directory,
                properties.voters().ports(),
                APPEND_TIMEOUT,
                WITNESSES,
                signingConfig(properties.signatures()));
    }

    private static SigningConfig signingConfig(ChanceryProperties.Signatures settings) {
        return new SigningConfig(settings.additional(), token(settings.token()));
    }

    private static Optional<SigningConfig.Token> token(ChanceryProperties.Token token) {
        return token.library().toString().isEmpty()
                ? Optional.empty()
                : Optional.of(new SigningConfig.Token(token.library(), token.slot(), token.key(), token.pinFile()));
    }

    /** Returns this node's record signing key, if signing is enabled. The key is created on first use. */
    static Optional<NodeSigningKey> recordKey(Path directory, String node, ChanceryProperties.Signatures settings) {
        String label = settings.token().recordsKey();
        return switch (settings.records()) {
            case NONE -> Optional.empty();
            case ED25519 -> Optional.of(NodeSigningKey.fromFile(directory, node, NodeSigningKey.Algorithm.ED25519));
            case SM2 -> Optional.of(NodeSigningKey.fromFile(directory, node, NodeSigningKey.Algorithm.SM2));
            case P256 ->
                Optional.of(token(settings.token())
                        .filter(token -> !label.isEmpty())
                        .map(token -> NodeSigningKey.fromToken(token.withLabel(label), node))
                        .orElseGet(() -> NodeSigningKey.fromFile(directory, node, NodeSigningKey.Algorithm.P256)));
        };
    }

    @Bean
    EngineConfig engineConfig(
            ChanceryProperties properties,
            Clock clock,
            HolidayCalendar calendar,
            ObjectProvider<NotificationChannel> channels,
            List<ServiceBundleProvider> features,
            DocumentPolicy documents,
            Environment environment) {
        return config(properties, clock, calendar, features, DataDirectoryMode.of(environment))
                .withDocumentPolicy(documents)
                .withChannels(channels.orderedStream().toList());
    }

    @Bean
    ShardedEngine engine(
            LedgerNode ledgerNode, EngineConfig config, DataDirectory dataDirectory, ChanceryProperties properties) {
        EngineConfig named = config.withNodeId(nodeName(ledgerNode.ledger())).withBackgroundDeployment();
        EngineConfig signing = recordKey(dataDirectory.path(), named.nodeId(), properties.signatures())
                .map(named::withRecordKey)
                .orElse(named);
        ShardedEngine engine = new QuorumWaiter(ledgerNode.ledger())
                .retry(() -> ShardedEngine.start(signing, ledgerNode.ledger(), ledgerNode.subjectKeys()));
        ConformanceService.of(ledgerNode.ledger().witnesses()).startChecking(engine::newConformanceChecker);
        return engine;
    }

    /** Services are deployed while the other beans are created, and before the port opens. */
    @Bean
    SmartInitializingSingleton deploymentBarrier(ShardedEngine engine) {
        return engine::awaitDeployment;
    }

    /** The engine closes the shards. */
    @Bean(destroyMethod = "")
    ShardRegistry shards(ShardedEngine engine) {
        return engine.shards();
    }

    /** Returns the name that identifies this node in records. */
    static String nodeName(Ledger ledger) {
        return ledger.messaging()
                .map(members -> members.self().replace("voter", "engine"))
                .orElse("engine-1");
    }

    static EngineConfig config(
            ChanceryProperties properties,
            Clock clock,
            HolidayCalendar calendar,
            List<ServiceBundleProvider> features,
            DataDirectoryMode mode) {
        LegalClock legal = new LegalClock(calendar, properties.zone(), LegalClock.DEFAULT_CLOSING_TIME);
        if (legal.toLocalDate(clock.instant()).plusDays(CALENDAR_WARNING_DAYS).isAfter(calendar.lastDay())) {
            LOG.warn(
                    "The calendars end on {}. Commands that need a later deadline, including new applications, are rejected:"
                            + " add the next year's file (docs/how-to/manage-calendars.md) and restart",
                    calendar.lastDay());
        }
        List<ServiceBundle> services = new ArrayList<>();
        features.forEach(feature -> services.addAll(feature.bundles(legal)));
        services.addAll(ShippedPacks.bundlesFor("appeals", legal));
        ShippedPacks.findMissing(services).forEach(pack -> services.add(ShippedPacks.bundle(pack, legal)));
        ModelFiles registration = ShippedPacks.files(ShippedPacks.BUSINESS_REGISTRATION);
        if (ShippedPacks.available().contains(registration)) { // it does not need the screens of its module
            ServiceBundle bundle = ShippedPacks.bundle(registration, legal);
            services.removeIf(other -> other.name().equals(bundle.name()));
            services.add(bundle);
        }
        if (mode == DataDirectoryMode.DEMO) {
            services.replaceAll(ShippedPacks::withDemoData);
        }

        EngineConfig config = new EngineConfig(
                        "engine-1", database(properties), clock, services, StandardFieldChecks.all(clock, legal), true)
                .withDataDirectory(properties.data().resolve("engine"))
                .withFilingsPerHour(properties.filingsPerHour())
                .withArchiveDelay(properties.archiveAfter())
                .withRetention(new RetentionSettings(
                        properties.retention().accessLogs(),
                        properties.retention().notifications()))
                .withDirectDeployment(properties.directDeployment());
        String certificate = properties.approverCertificate().strip();
        return certificate.isEmpty() ? config : config.withApproverCertificate(certificate);
    }

    /** @throws CalendarLoadException if the custom calendars are unusable; there is no fallback */
    @Bean
    static HolidayCalendar calendar(ChanceryProperties properties) {
        boolean named = !properties.calendars().toString().isEmpty();
        Path directory = named ? properties.calendars() : properties.data().resolve("calendars");
        if (!named && !Files.isDirectory(directory)) {
            return HolidayCalendar.china();
        }
        try {
            return HolidayCalendar.china()
                    .withOverrides(directory, new CalendarSignatures(properties.data())::isApproved);
        } catch (InvalidCalendarException | UncheckedIOException e) {
            throw new CalendarLoadException(e);
        }
    }

    /** Thrown if the custom holiday calendars cannot be read. */
    static final class CalendarLoadException extends StartupException {

        private CalendarLoadException(RuntimeException cause) {
            super(
                    "The office's holidays cannot be used: " + cause.getMessage()
                            + ". Nothing was started and no deadline was changed; correct the file and start again.",
                    cause);
        }
    }

    @Bean
    EngineRestEndpoint engineRest(Engine engine) {
        return EngineRestEndpoint.of(engine);
    }

    @Bean
    ServletRegistrationBean<Servlet> engineRestServlet(EngineRestEndpoint rest) {
        ServletRegistrationBean<Servlet> servlet = new ServletRegistrationBean<>(rest.servlet(), ENGINE_REST);
        servlet.setAsyncSupported(true);
        servlet.setLoadOnStartup(-1); // initialise on first request, so that the console starts faster
        return servlet;
    }

    /** Runs first, so that the log output of all other filters includes the trace id. */
    @Bean
    FilterRegistrationBean<Filter> traceFilter(ShardRegistry shards) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new TraceFilter(shards));
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    /** Runs after the security filters, which identify the caller. */
    @Bean
    FilterRegistrationBean<Filter> engineRestFilter(EngineRestEndpoint rest) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new ActorContextFilter(rest.filter()));
        filter.addUrlPatterns(ENGINE_REST);
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE);
        return filter;
    }

    /** Runs after the security filters and before any read or forwarding. */
    @Bean
    FilterRegistrationBean<Filter> readConsistencyFilter(ShardRegistry shards, MessageBundles texts) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new ReadConsistencyFilter(shards, texts));
        filter.addUrlPatterns(ENGINE_REST, "/api/cases/*");
        filter.setAsyncSupported(true);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE - 2);
        return filter;
    }

    /** Runs between the security filters and the engine's filter. */
    @Bean
    @Conditional(ClusterCondition.class)
    FilterRegistrationBean<Filter> engineRestRelay(
            FilterRegistrationBean<ForwardedActorFilter> actors,
            Engine engine,
            ShardRegistry shards,
            Environment environment,
            ServerProperties server,
            SslBundles certificates) {
        LocalConsoleClient localClient = LocalConsoleClient.of(
                server.getSsl(),
                certificates,
                () -> environment.getProperty("server.address", "127.0.0.1") + ":"
                        + environment.getRequiredProperty("local.server.port")
                        + Objects.toString(server.getServlet().getContextPath(), ""));
        RestForwardingFilter.registerService(engine, localClient, actors.getFilter());
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>(new RestForwardingFilter(shards));
        filter.addUrlPatterns(ENGINE_REST);
        filter.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
        return filter;
    }

    /** Runs before the rate limits and the security filters. A ticket has no effect on other paths. */
    @Bean
    FilterRegistrationBean<ForwardedActorFilter> forwardedActorFilter() {
        FilterRegistrationBean<ForwardedActorFilter> filter = new FilterRegistrationBean<>(new ForwardedActorFilter());
        filter.addUrlPatterns(ENGINE_REST);
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
        return filter;
    }

    /** A forwarded request has passed the security filters of the node that received it. */
    @Bean
    @Order(-1)
    SecurityFilterChain forwardedFilterChain() {
        return new DefaultSecurityFilterChain(ForwardedActorFilter::isForwarded);
    }

    /** Matches if the data directory belongs to a cluster node. */
    static final class ClusterCondition implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return ClusterSetup.isNode(DataDirectory.locate(context.getEnvironment()));
        }
    }

    @Bean
    ServletListenerRegistrationBean<ServletContextListener> engineRestListener(EngineRestEndpoint rest) {
        return new ServletListenerRegistrationBean<>(rest.listener());
    }

    static EngineConfig.Database database(ChanceryProperties properties) {
        ChanceryProperties.Database settings = properties.database();
        return switch (settings.kind()) {
            case H2 ->
                new EngineConfig.Database.H2(properties.data().resolve("engine").resolve("h2"));
            case POSTGRES ->
                new EngineConfig.Database.Postgres(settings.url(), settings.user(), readPassword(settings));
        };
    }

    /** @throws PasswordFileException if the password file cannot be read */
    private static String readPassword(ChanceryProperties.Database settings) {
        Path file = settings.passwordFile();
        if (file.toString().isEmpty() && !settings.password().isEmpty()) {
            return settings.password();
        }
        try (var lines = Files.lines(file)) {
            return lines.findFirst().orElse("");
        } catch (IOException | UncheckedIOException e) {
            throw new PasswordFileException(
                    file, e instanceof UncheckedIOException unchecked ? unchecked.getCause() : e);
        }
    }

    /** Thrown if the database password cannot be read. */
    static final class PasswordFileException extends StartupException {

        private PasswordFileException(Path file, Exception cause) {
            super(
                    (file.toString().isEmpty()
                                    ? "No database password file is configured"
                                    : "The database password cannot be read from " + file.toAbsolutePath() + " ("
                                            + FileErrorMessages.reason(cause, Locale.ENGLISH) + ")")
                            + ". No database was opened; set CHANCERY_DATABASE_PASSWORDFILE to a readable file, or set"
                            + " CHANCERY_DATABASE_PASSWORD, and start again.",
                    cause);
        }
    }
}

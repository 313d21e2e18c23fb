package org.chancery;

import com.vaadin.flow.spring.SpringBootAutoConfiguration;
import com.vaadin.flow.spring.SpringSecurityAutoConfiguration;
import com.vaadin.flow.spring.VaadinScopesConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.chancery.console.observability.DiskMetrics;
import org.chancery.console.observability.LogOnlyHealthIndicator;
import org.chancery.console.observability.RoomHealthIndicator;
import org.chancery.console.security.ActuatorSecurityConfiguration;
import org.chancery.console.security.OperatorToken;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.node.LogOnlyNode;
import org.chancery.http.HttpLimitConfiguration;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.startup.DataDirectory;
import org.springdoc.core.configuration.SpringDocConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Configures a log-only node (ADR 0023): its voter, its witness and the monitoring endpoints. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        exclude = {
            SpringBootAutoConfiguration.class,
            SpringDocConfiguration.class,
            SpringSecurityAutoConfiguration.class,
            VaadinScopesConfig.class,
            UserDetailsServiceAutoConfiguration.class
        })
@EnableConfigurationProperties(ChanceryProperties.class)
@Import({ActuatorSecurityConfiguration.class, HttpLimitConfiguration.class, DiskMetrics.class, StartupReporter.class})
class LogOnlyConfiguration {

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));

    /** Returns whether a node with these settings runs without a database. */
    static boolean appliesTo(ChanceryProperties properties) {
        return !properties.withDatabase() && ClusterSetup.isLogOnly(properties.data());
    }

    @Bean
    DataDirectory dataDirectory(ChanceryProperties properties, Environment environment) throws IOException {
        return NodeConfiguration.dataDirectory(properties, environment);
    }

    @Bean
    DiskSpace diskSpace(DataDirectory dataDirectory, ChanceryProperties properties) {
        return NodeConfiguration.diskSpace(dataDirectory, properties);
    }

    @Bean
    LedgerNode ledgerNode(DataDirectory dataDirectory, ChanceryProperties properties, DiskSpace disk) {
        return NodeConfiguration.start(dataDirectory, properties, disk);
    }

    @Bean
    LogOnlyNode logOnlyNode(LedgerNode ledgerNode) {
        return LogOnlyNode.start(ledgerNode.ledger());
    }

    @Bean
    OperatorToken operatorToken(DataDirectory dataDirectory, ChanceryProperties properties) {
        return ConsoleConfiguration.operatorToken(dataDirectory, properties);
    }

    @Bean
    HealthIndicator nodeHealthIndicator(LedgerNode ledgerNode) {
        return new LogOnlyHealthIndicator(ledgerNode.ledger(), texts);
    }

    @Bean
    HealthIndicator roomHealthIndicator(DiskSpace disk) {
        return new RoomHealthIndicator(disk, texts);
    }

    /** Responds with 503 on all other paths. API clients get problem details (RFC 9457), which the CLI prints. */
    @Bean
    RouterFunction<ServerResponse> noConsole() {
        return RouterFunctions.route(RequestPredicates.all(), request -> {
            String message = texts.getTranslation(
                    "health.log-only", request.servletRequest().getLocale());
            ServerResponse.BodyBuilder response = ServerResponse.status(HttpStatus.SERVICE_UNAVAILABLE);
            return request.headers().accept().contains(MediaType.TEXT_HTML)
                    ? response.contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                            .body(message)
                    : response.contentType(MediaType.APPLICATION_PROBLEM_JSON).body(Map.of("detail", message));
        });
    }
}

package org.chancery;

import com.vaadin.flow.spring.SpringBootAutoConfiguration;
import com.vaadin.flow.spring.SpringSecurityAutoConfiguration;
import com.vaadin.flow.spring.VaadinScopesConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.chancery.console.access.OperatorAccess;
import org.chancery.console.access.OperatorToken;
import org.chancery.console.operations.DiskMetrics;
import org.chancery.console.operations.LogOnlyHealthIndicator;
import org.chancery.console.operations.RoomHealthIndicator;
import org.chancery.console.shell.Texts;
import org.chancery.engine.LogOnlyNode;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Quorum;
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
            SpringSecurityAutoConfiguration.class,
            VaadinScopesConfig.class,
            UserDetailsServiceAutoConfiguration.class
        })
@EnableConfigurationProperties(ChanceryProperties.class)
@Import({OperatorAccess.class, DiskMetrics.class, StartReport.class})
class LogOnlyParts {

    private final Texts texts = new Texts(List.of("org.chancery.console.messages"));

    /** Returns whether a node with these settings runs without a database. */
    static boolean areFor(ChanceryProperties properties) {
        return !properties.withDatabase() && Cluster.isLogOnly(properties.data());
    }

    @Bean
    DataFolder dataFolder(ChanceryProperties properties, Environment environment) throws IOException {
        return NodeParts.dataFolder(properties, environment);
    }

    @Bean
    DiskSpace diskSpace(DataFolder folder, ChanceryProperties properties) {
        return NodeParts.diskSpace(folder, properties);
    }

    @Bean
    Quorum quorum(DataFolder folder, ChanceryProperties properties, DiskSpace disk) {
        return NodeParts.start(folder, properties, disk);
    }

    @Bean
    LogOnlyNode logOnlyNode(Quorum quorum) {
        return LogOnlyNode.start(quorum.ledger());
    }

    @Bean
    OperatorToken operatorToken(DataFolder folder, ChanceryProperties properties) {
        return ConsoleParts.operatorToken(folder, properties);
    }

    @Bean
    HealthIndicator nodeHealthIndicator(Quorum quorum) {
        return new LogOnlyHealthIndicator(quorum.ledger(), texts);
    }

    @Bean
    HealthIndicator roomHealthIndicator(DiskSpace disk) {
        return new RoomHealthIndicator(disk, texts);
    }

    /** Responds with 503 on all other paths. API clients get problem details (RFC 9457), which the CLI prints. */
    @Bean
    RouterFunction<ServerResponse> noConsole() {
        return RouterFunctions.route(RequestPredicates.all(), request -> {
            String words = texts.getTranslation(
                    "health.log-only", request.servletRequest().getLocale());
            ServerResponse.BodyBuilder refusal = ServerResponse.status(HttpStatus.SERVICE_UNAVAILABLE);
            return request.headers().accept().contains(MediaType.TEXT_HTML)
                    ? refusal.contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                            .body(words)
                    : refusal.contentType(MediaType.APPLICATION_PROBLEM_JSON).body(Map.of("detail", words));
        });
    }
}

package org.chancery.http;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.security.ApiAuthenticationEntryPoint;
import org.chancery.console.security.ClientNetwork;
import org.chancery.console.security.ContentSecurityPolicyFilter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.Actor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.web.firewall.RequestRejectedHandler;

/** Installs the limits that apply to every endpoint, also on a log-only node. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(HttpLimitProperties.class)
public class HttpLimitConfiguration {

    /** Filter orders; Spring Security's is -100. */
    private static final int BEFORE_AUTHENTICATION = -200;

    private static final int AFTER_AUTHENTICATION = -90;

    /** A connection's buffers take up to a fifth of this. */
    private static final int HEAP_PER_CONNECTION = 512 << 10;

    private final HttpLimitProperties limits;
    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.console.messages"));

    HttpLimitConfiguration(HttpLimitProperties limits) {
        this.limits = limits;
    }

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> boundedConnector() {
        return tomcat -> {
            tomcat.setProtocol(BoundedHttpProtocol.class.getName());
            tomcat.addConnectorCustomizers(connector -> {
                BoundedHttpProtocol http = (BoundedHttpProtocol) connector.getProtocolHandler();
                http.setMaxConnections(
                        Math.clamp(limits.memory().toBytes() / HEAP_PER_CONNECTION, 1, http.getMaxConnections()));
            });
        };
    }

    @Bean
    FilterRegistrationBean<Filter> contentSecurityPolicyFilter() {
        return register(new ContentSecurityPolicyFilter(), BEFORE_AUTHENTICATION);
    }

    @Bean
    FilterRegistrationBean<Filter> clientRateLimitFilter() {
        HttpLimitProperties.Client client = limits.client();
        Filter filter = new RateLimitFilter(
                request -> Optional.of(ClientNetwork.of(request.getRemoteAddr())),
                new RequestRateLimiter(client.burst(), client.perMinute(), Clock.systemUTC()),
                client.concurrent(),
                limits.exemptAddresses(),
                texts);
        return register(filter, BEFORE_AUTHENTICATION + 1);
    }

    @Bean
    FilterRegistrationBean<Filter> requestSyntaxFilter() {
        return register(new RequestSyntaxFilter(texts), BEFORE_AUTHENTICATION + 2);
    }

    /** Explains why Spring Security's firewall rejected a request. */
    @Bean
    RequestRejectedHandler requestRejectedHandler() {
        return (request, response, reason) ->
                ApiAuthenticationEntryPoint.reject(request, response, texts, 400, "bad-address");
    }

    @Bean
    FilterRegistrationBean<Filter> accountRateLimitFilter() {
        HttpLimitProperties.Account account = limits.account();
        Filter filter = new RateLimitFilter(
                request -> ForwardedActorFilter.findActor(request).map(Actor::personId),
                new RequestRateLimiter(account.burst(), account.perMinute(), Clock.systemUTC()),
                account.concurrent(),
                limits.exemptAddresses(),
                texts);
        return register(filter, AFTER_AUTHENTICATION);
    }

    @Bean
    FilterRegistrationBean<Filter> requestBodyFilter(List<OpenEndpoints> endpoints) {
        Set<String> filePaths = endpoints.stream()
                .filter(OpenEndpoints::takeFiles)
                .flatMap(open -> open.paths().stream())
                .collect(Collectors.toSet());
        return register(
                new RequestBodyFilter(limits.memory().toBytes() / 6, texts, filePaths), AFTER_AUTHENTICATION + 1);
    }

    private static FilterRegistrationBean<Filter> register(Filter filter, int order) {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
        registration.setOrder(order);
        registration.setDispatcherTypes(DispatcherType.REQUEST);
        return registration;
    }
}

package org.chancery.console.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Secures the actuator endpoints. The bare health status is public, for probes. Metrics and health details require the
 * {@link OperatorToken}; a loopback address is not enough, because a local proxy would expose them to everyone.
 */
@Configuration(proxyBeanMethods = false)
public class ActuatorSecurityConfiguration {

    private static final String BEARER = "Bearer ";

    @Bean
    @Order(0)
    SecurityFilterChain actuatorFilterChain(HttpSecurity http, OperatorToken token) throws Exception {
        return http.securityMatcher("/actuator/**")
                .authorizeHttpRequests(rules -> rules.requestMatchers("/actuator/health", "/actuator/health/*")
                        .permitAll()
                        .requestMatchers("/actuator/prometheus")
                        .authenticated()
                        .anyRequest()
                        .denyAll())
                .addFilterBefore(new BearerTokenFilter(token), AnonymousAuthenticationFilter.class)
                .exceptionHandling(refused -> refused.authenticationEntryPoint((request, response, reason) -> {
                            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer realm=\"Chancery\"");
                            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
                        })
                        .accessDeniedHandler(
                                (request, response, reason) -> response.setStatus(HttpServletResponse.SC_NOT_FOUND)))
                .headers(SecurityConfiguration::configureHsts)
                .csrf(AbstractHttpConfigurer::disable)
                .sessionManagement(SecurityConfiguration::configureStateless)
                .build();
    }

    /** Authenticates requests that carry the token. A wrong token is treated as no token. */
    private static final class BearerTokenFilter extends OncePerRequestFilter {

        private final OperatorToken token;

        BearerTokenFilter(OperatorToken token) {
            this.token = token;
        }

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws ServletException, IOException {
            String header = request.getHeader(HttpHeaders.AUTHORIZATION);
            if (header != null && header.startsWith(BEARER) && token.matches(header.substring(BEARER.length()))) {
                SecurityContextHolder.getContext()
                        .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(
                                "operator", null, AuthorityUtils.NO_AUTHORITIES));
            }
            chain.doFilter(request, response);
        }
    }
}

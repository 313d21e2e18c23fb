package org.chancery.console.security;

import com.vaadin.flow.server.VaadinServiceInitListener;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Installs the protections that browsers enforce: the session cookie's prefix, and the policy of console pages. */
@Configuration(proxyBeanMethods = false)
class BrowserSecurityConfiguration {

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> hostCookies() {
        return tomcat -> tomcat.addContextCustomizers(HostCookieValve::install);
    }

    @Bean
    VaadinServiceInitListener pagePolicy() {
        return init -> init.addIndexHtmlRequestListener(ContentSecurityPolicyFilter::applyPagePolicy);
    }
}

package org.chancery.console.limits;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.VaadinServlet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;
import org.atmosphere.cpr.ApplicationConfig;
import org.atmosphere.cpr.AtmosphereRequest;
import org.atmosphere.websocket.WebSocket;
import org.atmosphere.websocket.protocol.SimpleHttpProtocol;
import org.chancery.http.HttpLimitProperties;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Limits the pages of a session, and makes push connections one-way. Browsers send their events as HTTP requests.
 * Messages on a push connection would bypass all limits, and Vaadin collects their fragments without bound.
 */
@Configuration(proxyBeanMethods = false)
class VaadinLimitConfiguration {

    @Bean
    VaadinServiceInitListener vaadinLimits(HttpLimitProperties limits) {
        return init -> init.getSource().addUIInitListener(opened -> addPage(opened.getUI(), limits.pagesPerSession()));
    }

    private static void addPage(UI page, int limit) {
        IntSupplier count = page.getSession().getUIs()::size; // a live view, whose size can be read without the lock
        page.getSession().getSession().setAttribute(SessionLimitFilter.PAGES, count);
        page.getSession().getUIs().stream()
                .filter(other -> other != page && !other.isClosing())
                .sorted(Comparator.comparingLong(other -> -other.getInternals().getLastHeartbeatTimestamp()))
                .skip(limit - 1L)
                .forEach(other -> other.accessSynchronously(other::close));
    }

    @Bean
    static BeanPostProcessor oneWayPush() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof ServletRegistrationBean<?> servlet
                        && servlet.getServlet() instanceof VaadinServlet) {
                    servlet.addInitParameter(ApplicationConfig.WEBSOCKET_PROTOCOL, OneWayProtocol.class.getName());
                    // a browser that stops reading blocks the thread that updates all pages
                    servlet.addInitParameter(ApplicationConfig.WEBSOCKET_WRITE_TIMEOUT, "10000");
                }
                return bean;
            }
        };
    }

    /** Closes a WebSocket on its first incoming message. Public because Atmosphere creates it. */
    public static final class OneWayProtocol extends SimpleHttpProtocol {

        @Override
        public List<AtmosphereRequest> onMessage(WebSocket socket, String message) {
            socket.close();
            return List.of();
        }

        @Override
        public List<AtmosphereRequest> onMessage(WebSocket socket, byte[] message, int offset, int length) {
            return onMessage(socket, "");
        }
    }
}

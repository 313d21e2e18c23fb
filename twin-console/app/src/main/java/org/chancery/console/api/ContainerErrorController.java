package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.chancery.console.security.ApiAuthenticationEntryPoint;
import org.chancery.console.shell.MessageBundles;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Explains errors that no endpoint has handled, and keeps their status. */
@RestController
@AnonymousAllowed
class ContainerErrorController implements ErrorController {

    private final MessageBundles texts;

    ContainerErrorController(MessageBundles texts) {
        this.texts = texts;
    }

    /** Without it, the console's chain would replace the error with a redirect to the login page. */
    @Bean
    @Order(-2)
    static SecurityFilterChain errorFilterChain() {
        return new DefaultSecurityFilterChain(request -> request.getDispatcherType() == DispatcherType.ERROR);
    }

    @RequestMapping("/error")
    void error(HttpServletRequest request, HttpServletResponse response) throws IOException {
        int status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer code ? code : 404;
        String code = status >= 500 ? "server-error" : status == 403 || status == 404 ? "not-found" : "malformed";
        ApiAuthenticationEntryPoint.reject(request, response, texts, status, code);
    }
}

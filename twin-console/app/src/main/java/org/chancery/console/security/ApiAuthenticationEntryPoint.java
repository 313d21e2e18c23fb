package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.shell.MessageBundles;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes localised authentication errors for API clients as RFC 9457 problem details, with a {@code code} and with the
 * {@code message} field that Operaton clients read.
 */
public final class ApiAuthenticationEntryPoint implements AuthenticationEntryPoint {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final MessageBundles texts;

    ApiAuthenticationEntryPoint(MessageBundles texts) {
        this.texts = texts;
    }

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException reason)
            throws IOException {
        switch (reason) {
            case PasswordAuthenticationProvider.BusyException busy -> {
                response.setHeader(HttpHeaders.RETRY_AFTER, "1");
                writeProblem(
                        request,
                        response,
                        HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                        "busy",
                        message("login.busy.text", request));
            }
            case PasswordAuthenticationProvider.BlockedException blocked -> {
                LoginThrottle.Block block = blocked.block();
                response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(block.seconds()));
                String scope = block.scope().name().toLowerCase(Locale.ROOT);
                String text = texts.getTranslation("login.locked." + scope, request.getLocale(), block.minutes());
                writeProblem(request, response, 429, "locked", text);
            }
            case ApiAuthenticationManager.InsufficientCredentialsException refused ->
                writeProblem(
                        request,
                        response,
                        HttpServletResponse.SC_FORBIDDEN,
                        refused.getMessage(),
                        message("api." + refused.getMessage(), request));
            default -> {
                response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"Chancery\", charset=\"UTF-8\"");
                writeProblem(
                        request,
                        response,
                        HttpServletResponse.SC_UNAUTHORIZED,
                        "sign-in",
                        message("api.sign-in", request));
            }
        }
    }

    private String message(String key, HttpServletRequest request) {
        return texts.getTranslation(key, request.getLocale());
    }

    static void writeProblem(
            HttpServletRequest request, HttpServletResponse response, int status, String code, String text)
            throws IOException {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("type", "about:blank");
        body.put("status", status);
        body.put("code", code);
        body.put("detail", text);
        body.put("message", text);
        response.setStatus(status);
        response.setContentType(
                request.getRequestURI().startsWith(request.getContextPath() + "/api/")
                        ? MediaType.APPLICATION_PROBLEM_JSON_VALUE
                        : MediaType.APPLICATION_JSON_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.getWriter().write(JSON.writeValueAsString(body));
    }

    /** Rejects a request with the text {@code api.CODE}. */
    public static void reject(
            HttpServletRequest request,
            HttpServletResponse response,
            MessageBundles texts,
            int status,
            String code,
            Object... arguments)
            throws IOException {
        writeProblem(
                request, response, status, code, texts.getTranslation("api." + code, request.getLocale(), arguments));
    }
}

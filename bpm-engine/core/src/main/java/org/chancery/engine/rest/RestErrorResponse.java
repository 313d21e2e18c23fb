package org.chancery.engine.rest;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An error response. It has Operaton's members {@code type} and {@code message}, plus {@code reason} (a message code),
 * {@code details} and {@code problems}.
 *
 * @param status the HTTP status
 * @param retryAfter the seconds to wait before a retry
 */
record RestErrorResponse(int status, Optional<Integer> retryAfter, Map<String, Object> body) {

    private static final Logger LOG = LoggerFactory.getLogger(RestErrorResponse.class);

    static RestErrorResponse of(EngineException error, Locale locale) {
        Map<String, Object> body = body(error.getClass().getSimpleName(), error.code(), error.details(), locale);
        List<Map<String, Object>> problems = problems(error, locale);
        if (!problems.isEmpty()) {
            body.remove("details");
            body.put("problems", problems);
        }
        return switch (error) {
            case EngineException.NoQuorum e -> new RestErrorResponse(503, Optional.of(5), body);
            case EngineException.NotCurrent e -> new RestErrorResponse(503, Optional.of(1), body);
            case EngineException.DiskFull e -> new RestErrorResponse(507, Optional.of(10), body);
            case EngineException.Diverged e -> new RestErrorResponse(503, Optional.empty(), body);
            case EngineException.UnknownOutcome e -> new RestErrorResponse(504, Optional.empty(), body);
            case EngineException.NotPermitted e
            when e.code().equals("case.rate-limited") ->
                new RestErrorResponse(
                        429,
                        Optional.of(Integer.valueOf(e.details().get("seconds").toString())),
                        body);
            case EngineException.NotPermitted e -> new RestErrorResponse(403, Optional.empty(), body);
            case EngineException.AlreadyDone e -> new RestErrorResponse(409, Optional.empty(), body);
            case EngineException.NotFound e -> new RestErrorResponse(404, Optional.empty(), body);
            case EngineException.InvalidInput e -> new RestErrorResponse(400, Optional.empty(), body);
            case EngineException.ModelRefused e -> new RestErrorResponse(403, Optional.empty(), body);
            case EngineException.Failed e -> {
                LOG.error("A command failed in the engine", e); // the response omits the cause, so log it
                yield new RestErrorResponse(500, Optional.empty(), body);
            }
        };
    }

    static RestErrorResponse rejected(int status, String reason, Map<String, Object> details, Locale locale) {
        return new RestErrorResponse(status, Optional.empty(), body("Refused", reason, details, locale));
    }

    private static Map<String, Object> body(String type, String reason, Map<String, Object> details, Locale locale) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("type", type);
        body.put("message", message(reason, details, locale));
        body.put("reason", reason);
        Map<String, Object> texts = new LinkedHashMap<>();
        details.forEach((name, value) -> texts.put(name, String.valueOf(value)));
        body.put("details", texts);
        return body;
    }

    private static List<Map<String, Object>> problems(EngineException error, Locale locale) {
        List<Map<String, Object>> problems = new ArrayList<>();
        if (error instanceof EngineException.InvalidInput input) {
            input.problems()
                    .forEach(problem -> problems.add(Map.of(
                            "field", problem.field(),
                            "reason", problem.code(),
                            "message", message(problem.code(), problem.details(), locale))));
        } else if (error instanceof EngineException.ModelRefused model) {
            model.findings()
                    .forEach(finding -> problems.add(Map.of(
                            "resource", finding.resource(),
                            "element", finding.element(),
                            "reason", finding.code(),
                            "message", message(finding.code(), finding.details(), locale))));
        }
        return problems;
    }

    void write(HttpServletResponse response) throws IOException {
        response.setStatus(status);
        retryAfter.ifPresent(seconds -> response.setHeader("Retry-After", seconds.toString()));
        response.setContentType("application/json");
        response.setCharacterEncoding("UTF-8");
        response.getOutputStream().write(JSON.writeValueAsString(body).getBytes(StandardCharsets.UTF_8));
    }

    /** Resolves a message code to Chinese or English text. */
    private static String message(String code, Map<String, Object> details, Locale requested) {
        Locale language = "zh".equals(requested.getLanguage()) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        for (String name : EngineModules.messageBundles()) {
            ResourceBundle bundle = ResourceBundle.getBundle(name, language);
            if (bundle.containsKey(code)) {
                String text = bundle.getString(code);
                for (Map.Entry<String, Object> detail : details.entrySet()) {
                    text = text.replace("{" + detail.getKey() + "}", String.valueOf(detail.getValue()));
                }
                return text;
            }
        }
        // A custom field check has its text in its service's bundle. The member "reason" has the code.
        return message("request.refused", Map.of(), requested);
    }
}

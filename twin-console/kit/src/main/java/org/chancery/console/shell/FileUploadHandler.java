package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinResponse;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.springframework.http.HttpStatus;

/**
 * Receives a file that a page's script posts. Its URL is private to the session and works only while its element is
 * displayed.
 *
 * @param receiver called without the session's lock
 */
public record FileUploadHandler(int maxBytes, Consumer<Upload> receiver) implements ElementRequestHandler {

    /**
     * @param content at most one byte over the limit, which is enough for the engine to reject it
     * @param about the ids of the parties that the user selected
     * @param field the key of the form field in which the file was chosen, or empty
     */
    public record Upload(String name, byte[] content, Set<String> about, String field) {}

    /** Returns the value of a file input's {@code accept} attribute. */
    public static String acceptedTypes(DocumentPolicy policy) {
        return policy.types().stream()
                .sorted()
                .map(type -> type.mediaType() + ",." + type.extension())
                .collect(Collectors.joining(","));
    }

    /** Describes the accepted types and the maximum size. */
    public static String hint(Component view, DocumentPolicy policy) {
        return view.getTranslation(
                "papers.attach.limits",
                policy.types().stream().sorted().map(DocumentService.Type::name).collect(Collectors.joining(", ")),
                policy.maxBytes() / (1024.0 * 1024));
    }

    @Override
    public void handleRequest(VaadinRequest request, VaadinResponse response, VaadinSession session, Element owner)
            throws IOException {
        if (!request.getMethod().equals("POST")) {
            response.setStatus(HttpStatus.METHOD_NOT_ALLOWED.value());
            return;
        }
        receiver.accept(new Upload(
                header(request, "X-Filename"),
                request.getInputStream().readNBytes(maxBytes + 1),
                header(request, "X-About").lines().collect(Collectors.toSet()),
                header(request, "X-Field")));
        response.setStatus(HttpStatus.NO_CONTENT.value());
    }

    private static String header(VaadinRequest request, String name) {
        return URLDecoder.decode(Objects.requireNonNullElse(request.getHeader(name), ""), StandardCharsets.UTF_8);
    }
}

package org.chancery.console.documents;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.DocumentPolicy;
import org.chancery.engine.DocumentService;
import org.chancery.engine.DocumentService.Type;
import org.chancery.engine.EngineException;
import org.springframework.http.HttpStatus;

/** A native file input with a button. {@code papers.js} posts the file to this element's URL. */
@Tag("chancery-upload")
class DocumentUploadField extends Component implements HasComponents {

    private static final String ID = "document-file";

    /** @param onResult called on the UI thread for each file, with the error if it was rejected */
    DocumentUploadField(
            DocumentService documents,
            String number,
            DataSubjectSelector subjects,
            Consumer<Optional<EngineException>> onResult) {
        DocumentPolicy rules = documents.policy();
        List<Type> types = rules.types().stream().sorted().toList();
        NativeLabel label = new NativeLabel(getTranslation("papers.attach.label"));
        label.setFor(ID);
        Paragraph hint = new Paragraph(getTranslation(
                "papers.attach.hint",
                types.stream().map(Type::name).collect(Collectors.joining(", ")),
                rules.maxBytes() / 1024));
        hint.setId(ID + "-hint");
        hint.addClassName("hint");
        add(subjects, label, hint);
        String accepted = types.stream()
                .map(type -> type.mediaType() + ",." + type.extension())
                .collect(Collectors.joining(","));
        getElement()
                .appendChild(new Element("input")
                        .setAttribute("type", "file")
                        .setAttribute("id", ID)
                        .setAttribute("accept", accepted)
                        .setAttribute("aria-describedby", ID + "-hint"));
        NativeButton send = Widgets.styled(new NativeButton(getTranslation("papers.attach")), "action");
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(send, state);
        getElement()
                .setAttribute("data-largest", String.valueOf(rules.maxBytes()))
                .setAttribute("data-choose", getTranslation("papers.attach.choose"))
                .setAttribute("data-sending", getTranslation("papers.attach.sending"))
                .setAttribute("data-lost", getTranslation("papers.attach.lost"))
                .setAttribute("data-to", uploadHandler(documents, number, onResult));
    }

    /** The handler's URL is private to the session and works only while the element is displayed. */
    private ElementRequestHandler uploadHandler(
            DocumentService documents, String number, Consumer<Optional<EngineException>> onResult) {
        return (request, response, session, owner) -> {
            if (!request.getMethod().equals("POST")) {
                response.setStatus(HttpStatus.METHOD_NOT_ALLOWED.value());
                return;
            }
            // ignore the declared length; one byte over the limit is enough for the engine to reject it
            byte[] content =
                    request.getInputStream().readNBytes(documents.policy().maxBytes() + 1);
            String name = header(request, "X-Filename");
            // the selection is sent with the file, as the latest checkbox update may not have arrived
            Set<String> about = header(request, "X-About").lines().collect(Collectors.toSet());
            Optional<EngineException> error = ActionFeedback.catchError(
                    () -> documents.attachAbout(CurrentUser.actor(), number, name, content, about));
            session.access(() -> getUI().ifPresent(ui -> ui.access(() -> onResult.accept(error))));
            response.setStatus(HttpStatus.NO_CONTENT.value());
        };
    }

    private static String header(VaadinRequest request, String name) {
        return URLDecoder.decode(Objects.requireNonNullElse(request.getHeader(name), ""), StandardCharsets.UTF_8);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.ErrorParameter;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletResponse;
import org.chancery.engine.api.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The error page for a view that failed to load. It states that nothing was changed. */
@ParentLayout(PublicLayout.class)
@AnonymousAllowed
public class ErrorView extends Div implements HasErrorParameter<Exception>, HasDynamicTitle {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorView.class);

    private final transient ErrorMessages errors;

    public ErrorView(ErrorMessages errors) {
        this.errors = errors;
        addClassName("screen");
    }

    @Override
    public String getPageTitle() {
        return getTranslation("failure.title") + " · " + getTranslation("product.name");
    }

    @Override
    public int setErrorParameter(BeforeEnterEvent event, ErrorParameter<Exception> parameter) {
        Anchor home = new Anchor("/", getTranslation("lost.home"));
        if (parameter.getException() instanceof EngineException error) {
            add(
                    new H1(errors.title(error, getLocale())),
                    new Paragraph(errors.text(error, getLocale())),
                    new Paragraph(home));
            return httpStatus(error);
        }
        LOG.error("Failed to render {}", event.getLocation().getPath(), parameter.getException());
        add(
                new H1(getTranslation("failure.title")),
                new Paragraph(getTranslation("failure.text")),
                new Paragraph(home));
        return HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
    }

    static int httpStatus(EngineException error) {
        return switch (error) {
            case EngineException.NotFound e -> HttpServletResponse.SC_NOT_FOUND;
            case EngineException.NotPermitted e -> HttpServletResponse.SC_FORBIDDEN;
            case EngineException.Failed e -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
            default -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        };
    }
}

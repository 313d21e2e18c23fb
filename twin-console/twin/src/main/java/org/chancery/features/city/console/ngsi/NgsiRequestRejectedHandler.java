package org.chancery.features.city.console.ngsi;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.chancery.features.city.twin.NgsiService;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Primary;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.RequestRejectedHandler;
import org.springframework.stereotype.Component;

/**
 * Responds to NGSI-LD requests that the firewall rejects, such as a path with an empty id. It uses the
 * standard's error type, and leaves other paths to the application's handler.
 */
@Component
@Primary
class NgsiRequestRejectedHandler implements RequestRejectedHandler {

    private static final String PROBLEM = """
            {"type":"https://uri.etsi.org/ngsi-ld/errors/BadRequestData","title":"BadRequestData","status":400,\
            "detail":"The path has an empty part, or it or a header has a character that is not taken there. \
            Nothing was changed."}""";

    private final RequestRejectedHandler otherPaths;

    NgsiRequestRejectedHandler(@Qualifier("requestRejectedHandler") RequestRejectedHandler otherPaths) {
        this.otherPaths = otherPaths;
    }

    @Override
    public void handle(HttpServletRequest request, HttpServletResponse response, RequestRejectedException rejection)
            throws IOException, ServletException {
        if (request.getRequestURI().startsWith(request.getContextPath() + NgsiService.ROOT + "/")) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            response.setContentType("application/json");
            response.getWriter().write(PROBLEM);
        } else {
            otherPaths.handle(request, response, rejection);
        }
    }
}

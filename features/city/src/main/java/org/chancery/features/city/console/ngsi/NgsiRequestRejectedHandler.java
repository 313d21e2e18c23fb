package org.chancery.features.city.console.ngsi;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.chancery.features.city.twin.NgsiService;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.RequestRejectedHandler;
import org.springframework.stereotype.Component;

/**
 * Responds to NGSI-LD requests that the firewall rejects, such as a path with an empty id. The default error page
 * redirects to the login page, whose 200 an API client would mistake for a successful write.
 */
@Component
class NgsiRequestRejectedHandler implements RequestRejectedHandler {

    private static final String PROBLEM = """
            {"type":"https://uri.etsi.org/ngsi-ld/errors/BadRequestData","title":"BadRequestData","status":400,\
            "detail":"The path has an empty part, or it or a header has a character that is not taken there. \
            Nothing was changed."}""";

    @Override
    public void handle(HttpServletRequest request, HttpServletResponse response, RequestRejectedException rejection)
            throws IOException {
        if (request.getRequestURI().startsWith(request.getContextPath() + NgsiService.ROOT + "/")) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            response.setContentType("application/json");
            response.getWriter().write(PROBLEM);
        } else {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST);
        }
    }
}

package org.chancery.console.documents;

import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.web.DocumentResponseWriter;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.node.Engine;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves a case's document to a user who may open it. */
@RestController
@PermitAll
class DocumentDownloadController {

    private final Engine engine;

    DocumentDownloadController(Engine engine) {
        this.engine = engine;
    }

    static String url(String number, String id) {
        return "documents/" + number + "/" + id;
    }

    @GetMapping("/documents/{number}/{id}")
    void document(@PathVariable String number, @PathVariable String id, HttpServletResponse response)
            throws IOException {
        Content content = engine.documents().content(CurrentUser.actor(), number, id);
        DocumentResponseWriter.write(content, response);
    }
}

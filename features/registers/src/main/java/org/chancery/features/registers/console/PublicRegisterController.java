package org.chancery.features.registers.console;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalModule.Link;
import org.chancery.console.page.PortalRenderer;
import org.chancery.features.registers.RegisterService;
import org.jsoup.nodes.Element;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the open registers in the portal. */
@RestController
@AnonymousAllowed
@RequestMapping("/" + PublicRegisterController.ROOT)
record PublicRegisterController(RegisterContext context, PortalRenderer portal) implements PortalModule {

    static final String ROOT = "transparency/registers";

    @Override
    public List<Link> transparencyLinks() {
        return List.of(new Link("registers.public", ROOT));
    }

    @GetMapping
    ResponseEntity<String> list(HttpServletRequest request) {
        return render(
                request,
                page -> RegisterPageWriter.writeList(
                        context, page.back("transparency", page.t("portal.transparency")), RegisterService.ANONYMOUS));
    }

    @GetMapping("/{register}")
    ResponseEntity<String> search(HttpServletRequest request, @PathVariable String register) {
        return render(
                request, page -> new RegisterSearchWriter(context, page, RegisterService.ANONYMOUS, register).write());
    }

    @GetMapping("/{register}/entry")
    ResponseEntity<String> entry(HttpServletRequest request, @PathVariable String register) {
        return render(request, page -> {
            new RegisterEntryWriter(context, page, RegisterService.ANONYMOUS, register).write();
            if (page.content().selectFirst("[data-hash]") != null) {
                page.add(new Element("script").attr("type", "module").attr("src", "console/registers.js"));
            }
        });
    }

    private ResponseEntity<String> render(HttpServletRequest request, Consumer<HtmlPage> writer) {
        return portal.render(request, writer.andThen(page -> page.content().addClass("registers")), "registers");
    }
}

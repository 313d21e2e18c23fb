package org.chancery.features.registers.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.features.registers.RegisterService.ANONYMOUS;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.page.PublicAddress;
import org.chancery.console.search.TextIndex;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.DocumentResponseWriter;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterService.Register;
import org.jsoup.nodes.Element;
import org.springframework.core.env.Environment;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the public notices of the open registers that design them. The parameter {@code q} filters a list. */
@RestController
@AnonymousAllowed
@RequestMapping("/" + NoticeController.ROOT)
final class NoticeController implements PortalModule {

    static final String ROOT = "transparency/notices";

    /** Per register. */
    static final int MAX_NOTICES = 10_000;

    /** An index holds the pack's texts, so a new version of the pack replaces it. */
    private record VersionedIndex(String definitionId, NoticeIndex index) {}

    private final RegisterContext context;
    private final PortalRenderer portal;
    private final Clock clock;
    private final Environment settings;
    private final Map<String, VersionedIndex> indexes = new ConcurrentHashMap<>();

    NoticeController(RegisterContext context, PortalRenderer portal, Clock clock, Environment settings) {
        this.context = context;
        this.portal = portal;
        this.clock = clock;
        this.settings = settings;
    }

    @Override
    public List<Link> transparencyLinks() {
        return List.of(new Link("public-notices.title", ROOT));
    }

    @GetMapping
    ResponseEntity<String> registers(HttpServletRequest request) {
        return render(request, page -> {
            List<Element> links = context.registers().list(ANONYMOUS).stream()
                    .filter(register -> register.declaration().notice().isPresent())
                    .map(register -> link(register, page))
                    .toList();
            page.back("transparency", page.t("portal.transparency"))
                    .heading(page.t("public-notices.title"))
                    .add(
                            links.isEmpty()
                                    ? emptyState(page.t("public-notices.none"))
                                    : element("ul", "services").appendChildren(links));
        });
    }

    private Element link(Register register, HtmlPage page) {
        NoticeFormatter formatter = NoticeFormatter.of(context, register, page.locale());
        return element(
                "li",
                "",
                anchor(formatter.listUrl(""), formatter.register().title()),
                paragraph(page.departmentName(register.declaration().custodian())));
    }

    @GetMapping("/{register}")
    ResponseEntity<String> list(HttpServletRequest request, @PathVariable String register) {
        return render(
                request,
                page -> new NoticePageWriter(formatter(register, page.locale()), page, today())
                        .writeList(query(request), search(register, request)));
    }

    @GetMapping("/{register}/notice")
    ResponseEntity<String> notice(HttpServletRequest request, @PathVariable String register) {
        return render(
                request,
                page -> new NoticePageWriter(formatter(register, page.locale()), page, today())
                        .writeNotice(page.parameter("key")));
    }

    /** Serves a file of the version that the notice's page shows. */
    @GetMapping("/{register}/attachment")
    void attachment(
            HttpServletResponse response,
            @PathVariable String register,
            @RequestParam(defaultValue = "") String key,
            @RequestParam(defaultValue = "") String field)
            throws IOException {
        Notice notice = Notice.get(
                context.registers(), register, key, today(), context.time().zone());
        DocumentResponseWriter.write(
                context.registers()
                        .readAttachment(register, notice.key(), notice.entry().version(), field)
                        .orElseThrow(() -> new EngineException.NotFound("document", "")),
                response);
    }

    @GetMapping("/{register}/list.csv")
    void csv(HttpServletRequest request, HttpServletResponse response, @PathVariable String register)
            throws IOException {
        NoticeFileWriter file = fileWriter(register, request);
        List<Notice> notices = search(register, request).notices();
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(register + ".csv")
                        .build()
                        .toString());
        file.writeCsv(notices, response.getWriter());
    }

    @GetMapping("/{register}/feed.atom")
    ResponseEntity<String> feed(HttpServletRequest request, @PathVariable String register) {
        NoticeIndex.Results found = search(register, request);
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.APPLICATION_ATOM_XML, UTF_8))
                .body(fileWriter(register, request)
                        .toAtom(query(request), found.exact() ? found.notices() : List.of()));
    }

    /** Explains the failure of a download on a page of the portal. */
    @ExceptionHandler
    ResponseEntity<String> explain(EngineException error, HttpServletRequest request) {
        return render(request, page -> {
            throw error;
        });
    }

    private NoticeIndex.Results search(String name, HttpServletRequest request) {
        Register register = context.registers().get(ANONYMOUS, name);
        return indexes.compute(
                        name,
                        (any, current) ->
                                current != null && current.definitionId().equals(register.definitionId())
                                        ? current
                                        : new VersionedIndex(register.definitionId(), createIndex(register)))
                .index()
                .search(query(request), today());
    }

    private NoticeIndex createIndex(Register register) {
        NoticeFormatter chinese = NoticeFormatter.of(context, register, MessageBundles.CHINESE);
        NoticeFormatter english = NoticeFormatter.of(context, register, MessageBundles.ENGLISH);
        return new NoticeIndex(
                context.registers(),
                register.declaration().name(),
                context.time().zone(),
                MAX_NOTICES,
                entry -> chinese.searchableText(entry) + "\n" + english.searchableText(entry));
    }

    private NoticeFileWriter fileWriter(String register, HttpServletRequest request) {
        return new NoticeFileWriter(
                formatter(register, PortalRenderer.locale(request)), PublicAddress.of(settings, request), today());
    }

    private NoticeFormatter formatter(String register, Locale locale) {
        return NoticeFormatter.of(context, context.registers().get(ANONYMOUS, register), locale);
    }

    private static String query(HttpServletRequest request) {
        return TextIndex.truncate(
                Objects.toString(request.getParameter("q"), "").strip());
    }

    private LocalDate today() {
        return context.time().toLocalDate(clock.instant());
    }

    private ResponseEntity<String> render(HttpServletRequest request, Consumer<HtmlPage> writer) {
        return portal.render(request, writer.andThen(page -> page.content().addClass("registers")), "registers");
    }
}

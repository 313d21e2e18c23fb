package org.chancery.features.accounts.console;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalModule.Link;
import org.chancery.console.page.PortalRenderer;
import org.chancery.features.accounts.BookService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the published books in the portal. */
@RestController
@AnonymousAllowed
@RequestMapping("/" + BudgetExplorerController.ROOT)
final class BudgetExplorerController implements PortalModule {

    static final String ROOT = "transparency/budgets";

    private final BookContext context;
    private final PortalRenderer portal;
    private final Clock clock;
    private final SpendingSummaryCache summaries;

    BudgetExplorerController(BookContext context, PortalRenderer portal, Clock clock) {
        this.context = context;
        this.portal = portal;
        this.clock = clock;
        this.summaries = new SpendingSummaryCache(context);
    }

    @Override
    public List<Link> transparencyLinks() {
        return List.of(new Link("books.public", ROOT));
    }

    @GetMapping
    ResponseEntity<String> list(HttpServletRequest request) {
        return render(request, page -> {
            page.back("transparency", page.t("portal.transparency"))
                    .heading(page.t("books.public"))
                    .lead(page.t("books.public.summary"));
            BookPageWriter.writeList(context, page, BookService.VISITOR);
        });
    }

    @GetMapping("/{book}")
    ResponseEntity<String> book(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> spending(page, book).writeBook());
    }

    @GetMapping("/{book}/statement")
    ResponseEntity<String> statement(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> writer(page, book).writeStatement());
    }

    @GetMapping("/{book}/transfers/{id}")
    ResponseEntity<String> transfer(HttpServletRequest request, @PathVariable String book, @PathVariable String id) {
        return render(request, page -> writer(page, book).writeTransfer(id));
    }

    @GetMapping("/{book}/search")
    ResponseEntity<String> search(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> spending(page, book).writeSearch());
    }

    @GetMapping("/{book}/payees")
    ResponseEntity<String> payees(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> spending(page, book).writePayees());
    }

    @GetMapping("/{book}/trend")
    ResponseEntity<String> trend(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> spending(page, book).writeTrend());
    }

    @GetMapping("/{book}/years")
    ResponseEntity<String> years(HttpServletRequest request, @PathVariable String book) {
        return render(request, page -> spending(page, book).writeComparison());
    }

    private SpendingPageWriter spending(HtmlPage page, String book) {
        return new SpendingPageWriter(
                context, page, book, summaries.get(book, context.time().toLocalDate(clock.instant())));
    }

    private BookPageWriter writer(HtmlPage page, String book) {
        return new BookPageWriter(context, page, BookService.VISITOR, book);
    }

    private ResponseEntity<String> render(HttpServletRequest request, Consumer<HtmlPage> writer) {
        return portal.render(request, writer.andThen(page -> page.content().addClass("books")), "accounts");
    }
}

package org.chancery.features.voting.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;
import static org.chancery.console.page.HtmlElements.text;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.shell.MessageBanner.Kind;
import org.chancery.engine.api.EngineException;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Board;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Outcome;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BulletinBoard.Status;
import org.chancery.features.voting.board.BulletinBoard.TrackedBallot;
import org.chancery.features.voting.board.BulletinBoard.Turnout;
import org.jsoup.nodes.Element;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves each election's public page: its result, its ballots and their proofs, and the files to verify it offline. */
@RestController
@AnonymousAllowed
class BulletinBoardController implements PortalModule {

    static final String PATH = "transparency/elections";

    private static final int MAX_DOWNLOADS = 16;

    /** A download reads the whole election from the ledger, so each address gets one at a time. */
    private final Set<String> downloading = ConcurrentHashMap.newKeySet();

    private final VotingScreenContext context;
    private final PortalRenderer portal;

    BulletinBoardController(VotingScreenContext context, PortalRenderer portal) {
        this.context = context;
        this.portal = portal;
    }

    static String path(String election) {
        return PATH + "/" + election;
    }

    static String path(String election, String trackingCode) {
        return path(election) + "?code=" + URLEncoder.encode(trackingCode, UTF_8);
    }

    @Override
    public List<Link> transparencyLinks() {
        return List.of(new Link("board.title", PATH));
    }

    @GetMapping("/" + PATH)
    ResponseEntity<String> listElections(HttpServletRequest request) {
        return portal.render(request, page -> {
            page.back("transparency", page.t("portal.transparency"))
                    .heading(page.t("board.title"))
                    .lead(page.t("board.title.summary"));
            List<Election> elections = context.elections().list(pageNumber(page));
            HtmlTable table =
                    new HtmlTable(page.t("board.title"), List.of(page.t("elections.name"), page.t("elections.phase")));
            elections.forEach(election -> table.addRow(List.of(
                    anchor(path(election.id()), election.terms().name()),
                    text(election.terms()
                            .reporting()
                            .findAnnouncement(page.locale())
                            .orElse(page.t("election.phase." + election.phase()))))));
            page.add(
                    elections.isEmpty() ? emptyState(page.t("elections.empty")) : table.element(),
                    pager(page, PATH, elections));
        });
    }

    @GetMapping("/" + PATH + "/{id}")
    ResponseEntity<String> showElection(@PathVariable String id, HttpServletRequest request) {
        return portal.render(
                request, page -> writeElection(page, context.elections().get(id)), "voting");
    }

    private void writeElection(HtmlPage page, Election election) {
        page.content().addClass("election");
        page.back(PATH, page.t("board.title"))
                .heading(election.terms().name())
                .lead(election.terms().question());
        Optional<Board> board = context.elections().findBoard(election.id());
        if (!page.parameter("code").isEmpty()) {
            page.add(trackingResult(page, election, board.flatMap(Board::outcome)));
        }
        if (!election.terms().details().isEmpty() && !election.phase().isFinal()) {
            Element details = paragraph(election.terms().details());
            page.add(details.addClass("election-details").attr("translate", "no"));
        }
        board.flatMap(Board::outcome)
                .ifPresentOrElse(
                        outcome -> page.add(
                                result(page, election, outcome, board.get().turnout())),
                        () -> page.add(paragraph(page.t("election.phase." + election.phase()))));
        if (election.phase() == Phase.VOID) {
            page.add(notice(Kind.NOTE, page.t("election.void"), page.t("election.void.text")));
        }
        if (election.phase() == Phase.OPEN) {
            page.add(
                    paragraph(page.t(
                            "election.open-until",
                            context.time().dateTime(election.closesAt().orElseThrow(), page.locale()))),
                    paragraph(anchor(ElectionView.path(election), page.t("board.vote"))));
        }
        board.ifPresent(opened -> page.add(
                turnout(page, opened),
                section(
                        page.t("board.track"),
                        form(
                                path(election.id()),
                                page.t("board.track.button"),
                                field(
                                        page.t("board.code"),
                                        "",
                                        input("code", "code", page.parameter("code"))
                                                .attr("autocomplete", "off")))),
                proofs(page, election, opened),
                ballots(page, election)));
    }

    private Element trackingResult(HtmlPage page, Election election, Optional<Outcome> outcome) {
        Optional<Status> status = context.elections()
                .findBallot(election.id(), page.parameter("code").replaceAll("\\s", ""))
                .map(TrackedBallot::status);
        String inBox = switch (election.phase()) {
            case DECRYPTING, DECIDED -> outcome.stream().allMatch(Outcome::isDecrypted) ? "counted" : "unopened";
            case VOID -> "void";
            default -> Status.COUNTS.name();
        };
        String key = "board.ballot."
                + status.map(found -> found == Status.COUNTS ? inBox : found.name())
                        .orElse("unknown");
        Kind kind = status.map(found -> found == Status.COUNTS ? Kind.DONE : Kind.NOTE)
                .orElse(Kind.PROBLEM);
        return notice(kind, page.t(key), page.t(key + ".text"));
    }

    private static Element result(HtmlPage page, Election election, Outcome outcome, Turnout turnout) {
        HtmlTable table = new HtmlTable(
                page.t("board.result"),
                List.of(page.t("board.option"), page.t("board.total"), page.t("board.online"), page.t("board.paper")));
        List<String> options = election.terms().options();
        for (int row = 1; row <= options.size() + 1; row++) {
            int choice = row % (options.size() + 1); // blank votes come last
            table.addRow(List.of(
                    text(choice == 0 ? page.t("election.blank") : options.get(choice - 1)),
                    element("strong", "", number(page, outcome.totals().get(choice))),
                    text(number(page, outcome.online().get(choice))),
                    text(number(page, outcome.paper().get(choice)))));
        }
        String trustees = outcome.trustees().stream()
                .map(seat -> page.departmentName(election.terms().trustees().get(seat - 1)))
                .collect(Collectors.joining(page.t("board.separator")));
        Element section = section(
                election.terms()
                        .reporting()
                        .findAnnouncement(page.locale())
                        .map(text -> page.t("election.outcome", text))
                        .orElse(page.t("board.result")),
                table.element().attr("tabindex", "0"),
                paragraph(page.t("board.result.turnout", turnout.counted() + turnout.paperVoters(), turnout.voters())),
                paragraph(
                        outcome.isDecrypted() ? page.t("board.result.text", trustees) : page.t("board.result.paper")));
        return outcome.unopened() == 0
                ? section
                : section.appendChild(paragraph(page.t("board.result.unopened", outcome.unopened())));
    }

    private static Element turnout(HtmlPage page, Board board) {
        Turnout turnout = board.turnout();
        List<Map.Entry<String, String>> figures = new ArrayList<>(List.of(
                Map.entry(page.t("board.voters"), number(page, turnout.voters())),
                Map.entry(page.t("board.online-voters"), number(page, turnout.onlineVoters())),
                Map.entry(page.t("board.replaced"), number(page, turnout.ballots() - turnout.onlineVoters()))));
        if (board.tally().isPresent()) {
            figures.add(Map.entry(page.t("board.overridden"), number(page, turnout.overridden())));
            figures.add(Map.entry(page.t("board.counted"), number(page, turnout.counted())));
            figures.add(Map.entry(page.t("board.paper-voters"), number(page, turnout.paperVoters())));
        }
        return section(page.t("board.turnout"), facts(figures));
    }

    private static Element proofs(HtmlPage page, Election election, Board board) {
        String base = path(election.id());
        List<Map.Entry<String, String>> fingerprints = new ArrayList<>(List.of(
                Map.entry(
                        page.t("board.trustees"),
                        page.t(
                                "board.trustees.text",
                                election.terms().threshold(),
                                election.terms().trustees().size())),
                Map.entry(
                        page.t("board.minimum"),
                        page.t("board.minimum.text", election.terms().minimumBallots())),
                Map.entry(page.t("board.fingerprint"), MessageCodec.fingerprint(board.parameters()))));
        board.tally()
                .ifPresent(
                        tally -> fingerprints.add(Map.entry(page.t("board.tally"), MessageCodec.fingerprint(tally))));
        Element section = section(page.t("board.verify"), facts(fingerprints));
        if (board.tally().isPresent()) {
            section.appendChildren(List.of(
                    paragraph(page.t("board.verify.text")),
                    element(
                                    "p",
                                    "election-code",
                                    "chancery verify election %s.board --policy log.policy".formatted(election.id()))
                            .attr("translate", "no"),
                    element(
                            "ul",
                            "",
                            element("li", "", anchor(base + "/files/board", page.t("board.download.board"))),
                            element("li", "", anchor(base + "/files/bel", page.t("board.download.bel"))))));
        } else {
            section.appendChild(paragraph(page.t("board.verify.later")));
        }
        Element entries = element("ul", "");
        for (BoardEntry.Type type : board.entries().values().stream().distinct().toList()) {
            Element item = entries.appendElement("li").text(page.t("board.entry." + type));
            board.entries().forEach((index, other) -> {
                if (other == type) {
                    item.appendText(" ").appendChild(entryLink(page, election, index));
                }
            });
        }
        return section.appendChildren(List.of(element("h3", "", page.t("board.proofs")), entries));
    }

    private Element ballots(HtmlPage page, Election election) {
        List<TrackedBallot> ballots = context.elections().listBallots(election.id(), pageNumber(page));
        HtmlTable table = new HtmlTable(
                page.t("board.ballots"),
                List.of(page.t("board.code"), page.t("elections.phase"), page.t("board.proofs")));
        ballots.forEach(ballot -> table.addRow(List.of(
                element("code", "", ballot.trackingCode()),
                text(page.t("board.status." + ballot.status())),
                entryLink(page, election, ballot.entry()))));
        return section(
                page.t("board.ballots"),
                ballots.isEmpty() ? emptyState(page.t("board.ballots.empty")) : table.element(),
                pager(page, path(election.id()), ballots));
    }

    private static Element entryLink(HtmlPage page, Election election, long index) {
        return anchor(path(election.id()) + "/entries/" + index, page.t("board.entry", Long.toString(index)));
    }

    private static int pageNumber(HtmlPage page) {
        return page.parameter("page").matches("\\d{1,6}") ? Integer.parseInt(page.parameter("page")) : 0;
    }

    private static Element pager(HtmlPage page, String path, List<?> shown) {
        Element links = element("div", "links");
        if (pageNumber(page) > 0) {
            links.appendChild(anchor(path + "?page=" + (pageNumber(page) - 1), page.t("board.newer")));
        }
        if (shown.size() == ElectionService.PAGE_SIZE) {
            links.appendChild(anchor(path + "?page=" + (pageNumber(page) + 1), page.t("board.older")));
        }
        return links;
    }

    private static String number(HtmlPage page, int value) {
        return String.format(page.locale(), "%,d", value);
    }

    @GetMapping("/" + PATH + "/{id}/entries/{index:\\d{1,18}}")
    ResponseEntity<String> showEntry(@PathVariable String id, @PathVariable long index) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .body(context.elections().getEntry(id, index));
    }

    @GetMapping("/" + PATH + "/{id}/files/{format:board|bel}")
    void download(
            @PathVariable String id,
            @PathVariable String format,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        Consumer<OutputStream> writer = format.equals("bel")
                ? context.elections().exportArchive(id)
                : context.elections().exportBoard(id);
        String client = request.getRemoteAddr();
        if (downloading.size() >= MAX_DOWNLOADS || !downloading.add(client)) {
            throw new EngineException.NotCurrent(null);
        }
        try {
            response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
            response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=" + id + "." + format);
            writer.accept(response.getOutputStream());
        } catch (UncheckedIOException disconnected) {
            throw disconnected.getCause();
        } finally {
            downloading.remove(client);
        }
    }

    /** Explains the failure on a page, because the default is JSON. */
    @ExceptionHandler
    ResponseEntity<String> showError(EngineException error, HttpServletRequest request) {
        return portal.render(request, page -> {
            throw error;
        });
    }
}

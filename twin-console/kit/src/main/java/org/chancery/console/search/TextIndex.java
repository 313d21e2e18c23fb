package org.chancery.console.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.lucene.document.Field.Store;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.similarities.BM25Similarity;
import org.apache.lucene.store.ByteBuffersDirectory;

/**
 * A full-text index of documents in Chinese and English. It lives in the heap and has no threads, so it needs no closing.
 * Thread-safe.
 */
public final class TextIndex {

    /** A search ignores the characters after these. */
    public static final int MAX_QUERY_LENGTH = 100;

    private static final String ID = "id";
    private static final String NAMES = "names";
    private static final String BODY = "body";
    private static final float NAMES_WEIGHT = 3;
    private static final float SECOND_FIELD_WEIGHT = 0.3f;
    private static final float MIN_SHARE_OF_BEST_SCORE = 0.25f;

    /** Neither repeating a word nor listing many words should move a document far. */
    private static final BM25Similarity SIMILARITY = new BM25Similarity(0.5f, 0.2f);

    private final IndexWriter writer;
    private final SearcherManager searchers;

    public TextIndex() {
        IndexWriterConfig config =
                new IndexWriterConfig(BilingualAnalyzer.DOCUMENTS).setMergeScheduler(new SerialMergeScheduler());
        try {
            writer = new IndexWriter(new ByteBuffersDirectory(), config);
            searchers = new SearcherManager(writer, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Adds or replaces a document.
     *
     * @param names its title and keywords, which count more than the body
     */
    public void put(String id, String names, String body) {
        try {
            writer.updateDocument(
                    new Term(ID, id),
                    List.of(
                            new StringField(ID, id, Store.YES),
                            new TextField(NAMES, names, Store.NO),
                            new TextField(BODY, body, Store.NO)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void remove(String id) {
        try {
            writer.deleteDocuments(new Term(ID, id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the ids of the documents that match a phrase best, in that order. Tolerates one typing error per word. */
    public List<String> findBest(String phrase, int limit) {
        return search(BilingualAnalyzer.PHRASES.terms(truncate(phrase)), Occur.SHOULD, limit, MIN_SHARE_OF_BEST_SCORE);
    }

    /** Returns the ids of the documents that contain every word. */
    public List<String> findAll(String words) {
        return search(BilingualAnalyzer.WORDS.terms(truncate(words)), Occur.MUST, Integer.MAX_VALUE, 0);
    }

    /** Returns the part of a query that is searched. */
    public static String truncate(String query) {
        return query.substring(0, Math.min(query.length(), MAX_QUERY_LENGTH));
    }

    private List<String> search(Set<String> terms, Occur occur, int limit, float minShareOfBest) {
        try {
            searchers.maybeRefreshBlocking();
            IndexSearcher shared = searchers.acquire();
            try {
                IndexSearcher searcher = new IndexSearcher(shared.getIndexReader());
                searcher.setSimilarity(SIMILARITY);
                BooleanQuery.Builder query = new BooleanQuery.Builder();
                for (String term : terms) {
                    query.add(inEitherField(term, occur == Occur.SHOULD && mayBeMistyped(term, searcher)), occur);
                }
                ScoreDoc[] hits = searcher.search(query.build(), limit).scoreDocs;
                StoredFields stored = searcher.storedFields();
                List<String> ids = new ArrayList<>();
                for (ScoreDoc hit : hits) {
                    if (hit.score >= hits[0].score * minShareOfBest) {
                        ids.add(stored.document(hit.doc).get(ID));
                    }
                }
                return ids;
            } finally {
                searchers.release(shared);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean mayBeMistyped(String term, IndexSearcher searcher) throws IOException {
        return term.matches("[a-z]{6,}") && searcher.count(inEitherField(term, false)) == 0;
    }

    private static Query inEitherField(String term, boolean fuzzy) {
        return new DisjunctionMaxQuery(
                List.of(new BoostQuery(inField(NAMES, term, fuzzy), NAMES_WEIGHT), inField(BODY, term, fuzzy)),
                SECOND_FIELD_WEIGHT);
    }

    private static Query inField(String field, String term, boolean fuzzy) {
        return fuzzy ? new FuzzyQuery(new Term(field, term), 1, 1) : new TermQuery(new Term(field, term));
    }
}

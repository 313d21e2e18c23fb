package org.chancery.console.search;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.StopFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.cjk.CJKBigramFilter;
import org.apache.lucene.analysis.cjk.CJKWidthCharFilter;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.en.EnglishPossessiveFilter;
import org.apache.lucene.analysis.en.PorterStemFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;

/**
 * Splits English into word stems, and Chinese into overlapping pairs of characters, which needs no dictionary. Ignores
 * case and character width. Thread-safe.
 */
final class BilingualAnalyzer extends Analyzer {

    /** Also yields each Chinese character, so that a query of one character finds it inside a word. */
    static final BilingualAnalyzer DOCUMENTS = new BilingualAnalyzer(true, EnglishAnalyzer.ENGLISH_STOP_WORDS_SET);

    static final BilingualAnalyzer WORDS = new BilingualAnalyzer(false, EnglishAnalyzer.ENGLISH_STOP_WORDS_SET);

    /** Also drops the words with which people frame a question. */
    static final BilingualAnalyzer PHRASES = new BilingualAnalyzer(false, withQuestionWords());

    private final boolean singleCharacters;
    private final CharArraySet stopWords;

    private BilingualAnalyzer(boolean singleCharacters, CharArraySet stopWords) {
        this.singleCharacters = singleCharacters;
        this.stopWords = stopWords;
    }

    private static CharArraySet withQuestionWords() {
        CharArraySet words = CharArraySet.copy(EnglishAnalyzer.ENGLISH_STOP_WORDS_SET);
        words.addAll(
                List.of("i me my we our us you your am do does can how what where want need get have has".split(" ")));
        words.addAll(List.of("怎么 如何 哪里 可以 需要 我想 我要 我的 办理 申请".split(" ")));
        return words;
    }

    @Override
    protected Reader initReader(String field, Reader reader) {
        return new CJKWidthCharFilter(reader);
    }

    @Override
    protected TokenStreamComponents createComponents(String field) {
        Tokenizer words = new StandardTokenizer();
        TokenStream terms = new LowerCaseFilter(new EnglishPossessiveFilter(words));
        terms = new CJKBigramFilter(terms, CJKBigramFilter.HAN, singleCharacters);
        return new TokenStreamComponents(words, new PorterStemFilter(new StopFilter(terms, stopWords)));
    }

    Set<String> terms(String text) {
        Set<String> terms = new LinkedHashSet<>();
        try (TokenStream stream = tokenStream("", text)) {
            CharTermAttribute term = stream.addAttribute(CharTermAttribute.class);
            stream.reset();
            while (stream.incrementToken()) {
                terms.add(term.toString());
            }
            stream.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return terms;
    }
}

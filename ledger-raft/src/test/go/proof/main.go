// Verifies a C2SP tlog-proof without Chancery code: the checkpoint with golang.org/x/mod/sumdb/note, and the entry's
// inclusion with golang.org/x/mod/sumdb/tlog.
//
//	go run main.go PROOF-FILE ENTRY-FILE VERIFIER-KEY
package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func main() {
	text, err := os.ReadFile(os.Args[1])
	check(err)
	entry, err := os.ReadFile(os.Args[2])
	check(err)
	verifier, err := note.NewVerifier(os.Args[3])
	check(err)

	head, checkpoint, found := strings.Cut(string(text), "\n\n")
	lines := strings.Split(head, "\n")
	if !found || len(lines) < 2 || lines[0] != "c2sp.org/tlog-proof@v1" || !strings.HasPrefix(lines[1], "index ") {
		check(fmt.Errorf("this is no tlog-proof"))
	}
	index, err := strconv.ParseInt(strings.TrimPrefix(lines[1], "index "), 10, 64)
	check(err)
	var proof tlog.RecordProof
	for _, line := range lines[2:] {
		hash, err := tlog.ParseHash(line)
		check(err)
		proof = append(proof, hash)
	}

	opened, err := note.Open([]byte(checkpoint), note.VerifierList(verifier))
	check(err)
	signed := strings.Split(opened.Text, "\n")
	if signed[0] != verifier.Name() {
		check(fmt.Errorf("checkpoint of another log: %q", signed[0]))
	}
	size, err := strconv.ParseInt(signed[1], 10, 64)
	check(err)
	root, err := tlog.ParseHash(signed[2])
	check(err)
	check(tlog.CheckRecord(proof, size, root, index, tlog.RecordHash(entry)))
	fmt.Printf("entry %d of %d in %s\n", index, size, signed[0])
}

func check(err error) {
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

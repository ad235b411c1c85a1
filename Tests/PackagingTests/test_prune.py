"""A freeze deletes the surface files that other releases repeat, and loses no fact."""

from test_installer import ROOT, Scratch, run


class Prune(Scratch):
    def staying(self, files):
        for name, text in files.items():
            (self.scratch / name).parent.mkdir(exist_ok=True)
            (self.scratch / name).write_text(text)
        command = ["/usr/bin/python3", "-B", ROOT / "scripts/surface.d/prune.py", self.scratch / "3"]
        result = run(*command, PYTHONPATH=str(ROOT / "scripts"))
        self.assertEqual(result.returncode, 0, result)
        return [name for name in files if (self.scratch / name).exists()]

    def test_one_copy_of_a_fact_stays_that_the_new_release_lacks(self):
        files = {"1/commands.txt": "a\tx y\n", "2/commands.txt": "a\tx y\n", "3/commands.txt": "a\tx\n"}
        self.assertEqual(self.staying(files), ["2/commands.txt", "3/commands.txt"])

    def test_the_new_release_stays_and_so_does_a_file_with_an_exception(self):
        files = {f"{release}/commands.txt": "a\tx\n" for release in "1234"}
        files["1/exceptions.txt"] = "commands: a: x\n"
        self.assertEqual(self.staying(files), ["1/commands.txt", "3/commands.txt", "1/exceptions.txt"])

    def test_a_swift_probe_counts_as_a_whole(self):
        files = {"1/swift.txt": "f\tA -> B\n", "2/swift.txt": "f\tB -> A\n", "3/swift.txt": "f\tB -> A\n"}
        self.assertEqual(self.staying(files), ["1/swift.txt", "3/swift.txt"])

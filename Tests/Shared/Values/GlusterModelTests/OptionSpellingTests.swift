import GlusterModel
import Testing

@Suite struct OptionSpellingTests {
    @Test func aSpellingAppliesOnlyWhileTheValueIsUnchanged() throws {
        let head = VolumeHead(
            id: VolumeID(high: 1, low: 1), name: try VolumeName(validating: "gv0"), state: .created,
            generation: 1, bricksCount: 0, digest: "")
        var volume = Volume(
            head: head, topology: Topology(layout: .distribute, bricks: []),
            options: ["a": "on", "b": "off"])
        volume.noteSpellings(["a": "enable", "b": "off", "refused": "yes"])
        #expect(volume.typedOptions == ["a": "enable"])
        // Simulate an older version that does not record spellings.
        volume.options["a"] = "off"
        #expect(volume.optionsAsTyped == ["a": "off", "b": "off"])
        volume.options["a"] = "on"
        volume.noteSpellings(["a": "on"])
        #expect(volume.spellings.isEmpty)
    }
}

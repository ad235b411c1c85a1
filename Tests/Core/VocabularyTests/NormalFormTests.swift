import BylineClient
import Foundation
import TestSupport
import Testing

/// Released versions normalize ids with Foundation.
@Suite struct NormalFormTests {
    @Test(.long)
    func `every character keeps its normal form, also decomposed and after a letter`() {
        let texts = (0x80..<0x30000).compactMap(Unicode.Scalar.init).filter {
            $0.properties.age != nil
        }.map { String($0) }
            .flatMap { [$0, $0.decomposedStringWithCanonicalMapping, "a" + $0] }
        #expect(
            texts.filter {
                !$0.normalFormC.utf8.elementsEqual($0.precomposedStringWithCanonicalMapping.utf8)
            } == [])
    }

    @Test(arguments: ["\u{105D2}\u{307}", "a\u{897}\u{323}"])
    func `characters of Unicode 16 are neither composed nor reordered`(text: String) {
        #expect(Array(text.normalFormC.utf8) == Array(text.utf8))
    }
}
